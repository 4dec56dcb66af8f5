/** Named parts of the page, which a screen reader announces. */
export const REGION_SELECTOR =
  'section[aria-label], form[aria-label], dialog, [role="tabpanel"], main, .bar';

/** Moves the focus from a field to the part of the page around it, where keys are shortcuts again. */
export function moveFocusOutOfField(field: HTMLElement): void {
  const region = field.closest<HTMLElement>(REGION_SELECTOR);
  field.blur();
  if (region?.hasAttribute('tabindex') === false) region.tabIndex = -1;
  region?.focus({ preventScroll: true });
}
