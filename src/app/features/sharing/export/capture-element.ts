import { capturePseudoElement, captureCssBox } from './capture-css-boxes.js';
import { svgElementToPath, captureSvgShape, captureSvgText } from './capture-svg.js';
import { type CaptureContext, intersectClipRectWithBox, withOpacityOf } from './capture-styles.js';
import type { Drawable } from './drawable.js';
import { isHtmlNode, isInlineElement, captureHtmlText } from './capture-html-text.js';
import {
  NOTHING_TO_PAINT,
  paintStackingContext,
  paintStepsOf,
  type PaintSteps,
} from './paint-order.js';

/**
 * Captures an element and its content as paths and lines of text, from back to front, as the browser laid them out. It
 * supports the CSS that the page uses: no shadows or images, and no gradients but the bands of entries.
 */
export function captureDrawables(element: Element, measurer: CanvasRenderingContext2D): Drawable[] {
  const context = { opacity: 1, clip: null, measurer };
  return paintStackingContext([], [captureBox(element, false, context)]);
}

/** Captures an HTML element or an outermost `<svg>`. `isItem` is true in a flex or grid container. */
function captureBox(element: Element, isItem: boolean, outerContext: CaptureContext): PaintSteps {
  const style = getComputedStyle(element);
  if (isHidden(style)) return NOTHING_TO_PAINT;
  const context = withOpacityOf(style, outerContext);
  const box = element.getBoundingClientRect();
  const background = captureCssBox(style, box, context);
  if (!isHtmlNode(element)) {
    const content = captureSvgElement(element as SVGElement, outerContext);
    return paintStepsOf({
      style,
      isItem,
      background,
      children: [{ ...NOTHING_TO_PAINT, content }],
    });
  }
  const childContext = { ...context, clip: intersectClipRectWithBox(context.clip, style, box) };
  const hasItems = style.display === 'contents' ? isItem : /flex|grid/.test(style.display);
  const capturePseudo = (name: '::before' | '::after'): PaintSteps[] => {
    const pseudo = capturePseudoElement(element, name, childContext);
    return pseudo === null ? [] : [paintStepsOf({ ...pseudo, isItem: hasItems, children: [] })];
  };
  const children = [
    ...capturePseudo('::before'),
    { ...NOTHING_TO_PAINT, content: captureHtmlText(element, style, childContext) },
    ...childBoxesOf(element).map((child) => captureBox(child, hasItems, childContext)),
    ...capturePseudo('::after'),
  ];
  return paintStepsOf({ style, isItem, background, children });
}

/** Returns the children that have boxes of their own. Inline elements are drawn with their parent's text. */
function childBoxesOf(element: Element): readonly Element[] {
  return Array.from(element.children).flatMap((child) =>
    isHtmlNode(child) && isInlineElement(child) ? childBoxesOf(child) : child,
  );
}

function isHidden({ display, opacity, clipPath }: CSSStyleDeclaration): boolean {
  return display === 'none' || opacity === '0' || clipPath !== 'none';
}

/** Captures the content of an `<svg>`, which is painted in document order. */
function captureSvgElement(element: SVGElement, outerContext: CaptureContext): Drawable[] {
  const name = element.localName;
  if (['defs', 'pattern', 'marker', 'title', 'clipPath'].includes(name)) return [];
  const style = getComputedStyle(element);
  if (isHidden(style)) return [];
  const context = withOpacityOf(style, outerContext);
  if (name === 'text') return captureSvgText(element as SVGTextElement, style, context);
  const path = svgElementToPath(element);
  if (path !== null) return captureSvgShape(element as SVGGraphicsElement, path, style, context);
  const clip =
    name === 'svg'
      ? intersectClipRectWithBox(context.clip, style, element.getBoundingClientRect())
      : context.clip;
  return Array.from(element.children).flatMap((child) =>
    captureSvgElement(child as SVGElement, { ...context, clip }),
  );
}
