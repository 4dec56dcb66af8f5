/**
 * Creates an observer in the element's own window. An observer of the main page would report changes in the lecturer's
 * window only when the main page happens to be rendered.
 */
export function createResizeObserver(element: Element, onResize: () => void): ResizeObserver {
  return new (element.ownerDocument.defaultView ?? window).ResizeObserver(onResize);
}
