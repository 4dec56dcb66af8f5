import { mayTakeFocus } from '../ui/is-embedded.js';

/**
 * Enables two kinds of automatic scrolling. A section scrolls into view when it is expanded near the bottom of its
 * region. The focused text field scrolls into view when a phone's keyboard opens.
 */
export function enableAutoScrollIntoView(): void {
  // Listen in the capture phase, because `toggle` does not bubble.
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
