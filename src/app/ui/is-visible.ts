/** Safari has `checkVisibility` only from 17.4. */
export function isVisible(element: Element): boolean {
  const isRendered = element.checkVisibility?.() ?? element.getClientRects().length > 0;
  return isRendered && getComputedStyle(element).visibility === 'visible';
}
