/**
 * Returns whether an element is rendered and visible. The fallback is for Safari before 17.4, which lacks
 * `checkVisibility`.
 */
export function isVisible(element: Element): boolean {
  const isRendered = element.checkVisibility?.() ?? element.getClientRects().length > 0;
  return isRendered && getComputedStyle(element).visibility === 'visible';
}
