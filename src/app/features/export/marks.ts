import { beside, boxOf } from './boxes.js';
import { outlineOf, shapeOf, written } from './drawings.js';
import { type Around, cut } from './look.js';
import type { Mark } from './mark.js';
import { isHtml, isInline, textOf } from './texts.js';

/**
 * Captures an element and its content as paths and lines of text, from back to front, as the browser laid them out. It
 * supports the CSS that the page uses: no shadows, gradients or images.
 */
export function marksOf(element: Element, pen: CanvasRenderingContext2D): Mark[] {
  return seenOf(element, { opacity: 1, clip: null, pen });
}

function seenOf(element: Element, around: Around): Mark[] {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.opacity === '0' || style.clipPath !== 'none') return [];
  const within = { ...around, opacity: around.opacity * Number(style.opacity) };
  if (element instanceof view(element).SVGElement) return drawn(element, style, within);
  const box = element.getBoundingClientRect();
  const inside = { ...within, clip: cut(around.clip, style, box) };
  // Of inline elements, only the text is drawn.
  const apart = Array.from(element.children).filter((child) => !isHtml(child) || !isInline(child));
  const children = apart.map((child) => ({
    child,
    level: Number.parseInt(getComputedStyle(child).zIndex, 10) || 0,
  }));
  return [
    ...boxOf(style, box, within),
    ...beside(element, style, box, inside),
    ...textOf(element, style, inside),
    ...children.toSorted((a, b) => a.level - b.level).flatMap(({ child }) => seenOf(child, inside)),
  ];
}

/** `instanceof` needs the DOM classes of the element's own window. */
function view(element: Element) {
  return element.ownerDocument.defaultView as Window & typeof globalThis;
}

function drawn(element: SVGElement, style: CSSStyleDeclaration, around: Around): Mark[] {
  const name = element.localName;
  if (['defs', 'pattern', 'marker', 'title', 'clipPath'].includes(name)) return [];
  if (name === 'text') return written(element as SVGTextElement, style, around);
  const path = outlineOf(element);
  if (path === null) {
    const clip =
      name === 'svg' ? cut(around.clip, style, element.getBoundingClientRect()) : around.clip;
    return Array.from(element.children).flatMap((child) => seenOf(child, { ...around, clip }));
  }
  return shapeOf(element as SVGGraphicsElement, path, style, around);
}
