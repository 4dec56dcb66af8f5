import { useLayoutEffect, useRef, type RefObject } from 'react';

/** For a row that wraps and shows only its first line: disables everything in the hidden lines. */
export function useFitting(): RefObject<HTMLDivElement | null> {
  const row = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    function fit(): void {
      const items = [...(element?.children ?? [])] as HTMLElement[];
      const first = items[0]?.getBoundingClientRect().bottom ?? 0;
      for (const item of items) {
        item.style.visibility = item.getBoundingClientRect().top < first ? '' : 'hidden';
      }
    }
    fit();
    const sizes = new ResizeObserver(fit);
    const changes = new MutationObserver(fit);
    sizes.observe(element);
    changes.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      sizes.disconnect();
      changes.disconnect();
    };
  }, []);
  return row;
}
