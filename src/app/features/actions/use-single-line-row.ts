import { useLayoutEffect, useRef, type RefObject } from 'react';

/** For a row that wraps and shows only its first line: disables everything in the hidden lines. */
export function useSingleLineRowRef(): RefObject<HTMLDivElement | null> {
  const row = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = row.current;
    if (element === null) return undefined;
    function hideWrappedItems(): void {
      const items = [...(element?.children ?? [])] as HTMLElement[];
      const firstLineBottom = items[0]?.getBoundingClientRect().bottom ?? 0;
      for (const item of items) {
        item.style.visibility = item.getBoundingClientRect().top < firstLineBottom ? '' : 'hidden';
      }
    }
    hideWrappedItems();
    const resizeObserver = new ResizeObserver(hideWrappedItems);
    const mutationObserver = new MutationObserver(hideWrappedItems);
    resizeObserver.observe(element);
    mutationObserver.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      resizeObserver.disconnect();
      mutationObserver.disconnect();
    };
  }, []);
  return row;
}
