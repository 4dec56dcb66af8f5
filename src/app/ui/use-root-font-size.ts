import { useCallback, useSyncExternalStore } from 'react';
import { useApp } from './app-context.js';

/** Text size in px while the page is built without a browser. */
const PRERENDER_TEXT_SIZE_PX = 14;

/**
 * The page's text size: the current number of px in 1 rem. It depends on the window, on presenter mode and on the
 * reader's setting (`styles/text-size.css`).
 */
export function useRootFontSizePx(): number {
  const { root } = useApp();
  const subscribe = useCallback((onChange: () => void) => observeTextSize(root, onChange), [root]);
  return useSyncExternalStore(
    subscribe,
    () => measureTextSize(root),
    () => PRERENDER_TEXT_SIZE_PX,
  );
}

/** Sizes are remembered, because measuring one makes the browser lay out the whole page. */
const sizeCache = new WeakMap<HTMLElement, number>();
const observerCounts = new WeakMap<HTMLElement, number>();

function measureTextSize(root: HTMLElement): number {
  const size = sizeCache.get(root) ?? Number.parseFloat(getComputedStyle(root).fontSize);
  sizeCache.set(root, size);
  return size;
}

function observeTextSize(root: HTMLElement, onChange: () => void): () => void {
  const invalidate = () => {
    sizeCache.delete(root);
    onChange();
  };
  // Listen to the window that contains `root`, because the lecturer's window is resized separately from the main
  // window.
  const view = root.ownerDocument.defaultView;
  const observer = new MutationObserver(invalidate);
  observer.observe(root, { attributeFilter: ['data-presenting', 'style'] });
  view?.addEventListener('resize', invalidate);
  const count = observerCounts.get(root) ?? 0;
  observerCounts.set(root, count + 1);
  // Clear the cached size for the first observer, because the size may have changed while nothing observed it.
  if (count === 0) invalidate();
  return () => {
    observerCounts.set(root, (observerCounts.get(root) ?? 1) - 1);
    observer.disconnect();
    view?.removeEventListener('resize', invalidate);
  };
}
