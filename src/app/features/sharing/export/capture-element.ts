import { capturePseudoElements, captureCssBox } from './capture-css-boxes.js';
import { svgElementToPath, captureSvgShape, captureSvgText } from './capture-svg.js';
import { type CaptureContext, intersectClipRectWithBox } from './capture-styles.js';
import type { Drawable } from './drawable.js';
import { isHtmlNode, isInlineElement, captureHtmlText } from './capture-html-text.js';

/**
 * Captures an element and its content as paths and lines of text, from back to front, as the browser laid them out. It
 * supports the CSS that the page uses: no shadows or images, and no gradients but the bands of entries.
 */
export function captureDrawables(element: Element, measurer: CanvasRenderingContext2D): Drawable[] {
  return captureElement(element, { opacity: 1, clip: null, measurer });
}

function captureElement(element: Element, context: CaptureContext): Drawable[] {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.opacity === '0' || style.clipPath !== 'none') return [];
  const ownContext = { ...context, opacity: context.opacity * Number(style.opacity) };
  if (element instanceof windowOf(element).SVGElement)
    return captureSvgElement(element, style, ownContext);
  const box = element.getBoundingClientRect();
  const childContext = { ...ownContext, clip: intersectClipRectWithBox(context.clip, style, box) };
  // Inline elements are drawn with their parent's text.
  const blockChildren = Array.from(element.children).filter(
    (child) => !isHtmlNode(child) || !isInlineElement(child),
  );
  const children = blockChildren.map((child) => ({
    child,
    zIndex: Number.parseInt(getComputedStyle(child).zIndex, 10) || 0,
  }));
  return [
    ...captureCssBox(style, box, ownContext),
    ...capturePseudoElements(element, style, box, childContext),
    ...captureHtmlText(element, style, childContext),
    ...children
      .toSorted((a, b) => a.zIndex - b.zIndex)
      .flatMap(({ child }) => captureElement(child, childContext)),
  ];
}

/** Returns an element's own window, because `instanceof` works only with that window's DOM classes. */
function windowOf(element: Element) {
  return element.ownerDocument.defaultView as Window & typeof globalThis;
}

function captureSvgElement(
  element: SVGElement,
  style: CSSStyleDeclaration,
  context: CaptureContext,
): Drawable[] {
  const name = element.localName;
  if (['defs', 'pattern', 'marker', 'title', 'clipPath'].includes(name)) return [];
  if (name === 'text') return captureSvgText(element as SVGTextElement, style, context);
  const path = svgElementToPath(element);
  if (path === null) {
    const clip =
      name === 'svg'
        ? intersectClipRectWithBox(context.clip, style, element.getBoundingClientRect())
        : context.clip;
    return Array.from(element.children).flatMap((child) =>
      captureElement(child, { ...context, clip }),
    );
  }
  return captureSvgShape(element as SVGGraphicsElement, path, style, context);
}
