import { useLayoutEffect, useState, type RefObject } from 'react';

/**
 * Returns true once the element's children have overflowed the element. The result stays true even if the caller then
 * makes room. It resets when `content` or the element's size changes. Pass null as `content` to turn the check off.
 */
export function useHasOverflowed(
  ref: RefObject<HTMLElement | null>,
  content: object | null,
): boolean {
  const [overflowed, setOverflowed] = useState<object | null>(null);
  const hasOverflowed = content !== null && overflowed === content;
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null || content === null) return undefined;
    const { offsetWidth, offsetHeight } = element;
    const check = () => {
      const isResized =
        element.offsetWidth !== offsetWidth || element.offsetHeight !== offsetHeight;
      if (hasOverflowed && isResized) setOverflowed(null);
      else if (element.scrollHeight > element.clientHeight + 1) setOverflowed(content);
    };
    check();
    const observer = new ResizeObserver(check);
    for (const one of [element, ...element.children]) observer.observe(one);
    return () => observer.disconnect();
  }, [ref, content, hasOverflowed]);
  return hasOverflowed;
}
