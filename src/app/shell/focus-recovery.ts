import { isVisible } from '../ui/is-visible.js';
import { REGION_SELECTOR } from './focus-regions.js';

const FIELD_SELECTOR = 'input:not([aria-disabled="true"]), select, textarea';

/** The region around a focused control, and a search for the control that has replaced it there. */
interface FocusFallback {
  readonly region: HTMLElement;
  readonly findReplacement: () => HTMLElement | undefined;
}

/**
 * Keeps the keyboard focus nearby when the focused control disappears. The focus moves to the
 * surrounding region instead of the start of the page. If an input field or a server was replaced, the new one gets the
 * focus. A replacement button does not, because the next key press would trigger a different action. Focus from a mouse
 * click is not tracked.
 */
export function installFocusRecovery(): void {
  let fallbacks: readonly FocusFallback[] = [];
  // Delayed, since nothing has the focus while it moves from one field to the next.
  const observer = new MutationObserver(() => setTimeout(restoreFocus));

  function restoreFocus(): void {
    if (document.activeElement !== document.body) return;
    const fallback = fallbacks.find(({ region }) => region.isConnected);
    if (fallback === undefined) return;
    const replacement = fallback.findReplacement();
    if (replacement === undefined && !fallback.region.hasAttribute('tabindex'))
      fallback.region.tabIndex = -1;
    (replacement ?? fallback.region).focus({ preventScroll: true });
  }

  /** Stops tracking a control that the user has left, since there is no focus to restore. */
  function stopWatching(): void {
    fallbacks = [];
    observer.disconnect();
  }

  document.addEventListener('focusin', ({ target }) => {
    stopWatching();
    if (!(target instanceof Element) || !target.matches(':focus-visible')) return;
    fallbacks = fallbacksFor(target);
    observer.observe(document.body, { subtree: true, childList: true });
  });
  document.addEventListener('focusout', ({ target, relatedTarget }) => {
    if (relatedTarget !== null || !(target instanceof Element)) return;
    // If the control still exists afterwards, the user left it, for example with Escape.
    queueMicrotask(() => {
      if (target.isConnected) stopWatching();
    });
  });
  document.addEventListener('pointerdown', stopWatching);
}

/** The regions around a control, the nearest first. */
function fallbacksFor(control: Element, inner = control): readonly FocusFallback[] {
  const region = inner.parentElement?.closest<HTMLElement>(REGION_SELECTOR);
  if (region == null) return [];
  const server = control.getAttribute('data-node');
  const selector = server === null ? FIELD_SELECTOR : `[data-node="${CSS.escape(server)}"]`;
  const findAll = () => [...region.querySelectorAll<HTMLElement>(selector)].filter(isVisible);
  const index = findAll().indexOf(control as HTMLElement);
  return [{ region, findReplacement: () => findAll()[index] }, ...fallbacksFor(control, region)];
}
