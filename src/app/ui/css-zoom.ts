/** The factor between an element's layout size and its size on screen. Presenter mode enlarges the page. */
export function cssZoomOf(element: Element): number {
  // Older browsers report layout sizes.
  return 'currentCSSZoom' in element ? element.currentCSSZoom : 1;
}

/** The pointer's position within an element, in px of its layout. */
export function pointerPositionIn(
  element: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number } {
  const { left, top } = element.getBoundingClientRect();
  const zoom = cssZoomOf(element);
  return { x: (clientX - left) / zoom, y: (clientY - top) / zoom };
}
