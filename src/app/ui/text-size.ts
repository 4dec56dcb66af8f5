import { useCallback, useSyncExternalStore } from 'react';
import { useApp } from './app-context.js';

/** Text size in px while the page is built without a browser. */
const LEAST = 14;

/**
 * The page's text size: the current number of px in 1 rem. It depends on the window, on presenter mode and on the
 * reader's setting (`styles/text-size.css`).
 */
export function useTextSize(): number {
  const { root } = useApp();
  const subscribe = useCallback((onChange: () => void) => observe(root, onChange), [root]);
  return useSyncExternalStore(
    subscribe,
    () => sizeOf(root),
    () => LEAST,
  );
}

/** Sizes are remembered, because measuring one makes the browser lay out the whole page. */
const measured = new WeakMap<HTMLElement, number>();

function sizeOf(root: HTMLElement): number {
  const size = measured.get(root) ?? Number.parseFloat(getComputedStyle(root).fontSize);
  measured.set(root, size);
  return size;
}

function observe(root: HTMLElement, onChange: () => void): () => void {
  const forget = () => {
    measured.delete(root);
    onChange();
  };
  // The lecturer's window is resized on its own.
  const view = root.ownerDocument.defaultView;
  const observer = new MutationObserver(forget);
  observer.observe(root, { attributeFilter: ['data-presenting', 'style'] });
  view?.addEventListener('resize', forget);
  // The size may have changed while nothing observed it.
  forget();
  return () => {
    observer.disconnect();
    view?.removeEventListener('resize', forget);
  };
}
