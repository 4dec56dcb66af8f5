/**
 * Whether the page is embedded in another page. If so, it starts paused, connects to no real nodes, and does not
 * touch the browser's storage: any site can embed it, and several frames can share a page.
 */
export function isEmbedded(): boolean {
  // There is no `window` while the build prerenders the page.
  return typeof window !== 'undefined' && window.parent !== window;
}

/**
 * Returns whether the page may move the focus or scroll. In an iframe, this is allowed only while the iframe is focused
 * or hovered, so that it does not disturb the parent page.
 */
export function mayTakeFocus(): boolean {
  return !isEmbedded() || document.hasFocus() || document.documentElement.matches(':hover');
}
