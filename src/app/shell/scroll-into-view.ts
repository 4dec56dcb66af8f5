import { mayTakeFocus } from '../ui/is-embedded.js';

/**
 * Scrolls sections into view when they open at the lower edge of their region, and the text field in use when the
 * keyboard of a phone takes half of the page.
 */
export function enableAutoScrollIntoView(): void {
  // The toggle event does not bubble.
  document.addEventListener('toggle', revealOpenedDetails, { capture: true });
  window.visualViewport?.addEventListener('resize', () => {
    const { activeElement } = document;
    if (activeElement?.matches('input, textarea') === true)
      activeElement.scrollIntoView({ block: 'nearest' });
  });
}

function revealOpenedDetails({ target }: Event): void {
  if (target instanceof HTMLDetailsElement && target.open && mayTakeFocus())
    target.scrollIntoView({ block: 'nearest' });
}
