/**
 * Whether the page is embedded in another page. If so, it starts paused, connects to no real nodes, and does not
 * touch the browser's storage: any site can embed it, and several frames can share a page.
 */
export function isEmbedded(): boolean {
  // The build draws the first view without a window.
  return typeof window !== 'undefined' && window.parent !== window;
}

/** False for a frame that the reader is not using. It must neither take the focus nor scroll the page around it. */
export function mayTakeFocus(): boolean {
  return !isEmbedded() || document.hasFocus() || document.documentElement.matches(':hover');
}
