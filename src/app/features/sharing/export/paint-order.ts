/* The order in which a browser paints boxes, from Appendix E of CSS 2.2. */
import type { Drawable } from './drawable.js';

/** The drawables of an element and its descendants, sorted by the step in which their stacking context paints them. */
export interface PaintSteps {
  /** The backgrounds and borders of blocks in the normal flow. */
  readonly blocks: readonly Drawable[];
  /** Text, and boxes that are painted in one piece, such as the items of a grid. */
  readonly content: readonly Drawable[];
  /** Positioned boxes and inner stacking contexts, in document order. */
  readonly stacked: readonly { readonly zIndex: number; readonly drawables: readonly Drawable[] }[];
}

export const NOTHING_TO_PAINT: PaintSteps = { blocks: [], content: [], stacked: [] };

/** A box with its own drawables, and with those of its children in document order. */
export interface PaintedBox {
  readonly style: CSSStyleDeclaration;
  /** True if the box is an item of a flex or grid container. */
  readonly isItem: boolean;
  readonly background: readonly Drawable[];
  readonly children: readonly PaintSteps[];
}

/** Returns the drawables of a stacking context, from back to front. */
export function paintStackingContext(
  background: readonly Drawable[],
  children: readonly PaintSteps[],
): Drawable[] {
  const { blocks, content, stacked } = joinSteps(children);
  const sorted = stacked.toSorted((a, b) => a.zIndex - b.zIndex);
  return [
    ...background,
    ...sorted.flatMap(({ zIndex, drawables }) => (zIndex < 0 ? drawables : [])),
    ...blocks,
    ...content,
    ...sorted.flatMap(({ zIndex, drawables }) => (zIndex < 0 ? [] : drawables)),
  ];
}

/** Sorts a box and its descendants into the steps of the stacking context that contains the box. */
export function paintStepsOf({ style, isItem, background, children }: PaintedBox): PaintSteps {
  const isPositioned = style.position !== 'static';
  const hasZIndex = style.zIndex !== 'auto' && (isPositioned || isItem);
  if (hasZIndex || startsStackingContext(style)) {
    const zIndex = hasZIndex ? Number(style.zIndex) : 0;
    const drawables = paintStackingContext(background, children);
    return { ...NOTHING_TO_PAINT, stacked: [{ zIndex, drawables }] };
  }
  const { blocks, content, stacked } = joinSteps(children);
  const isInOnePiece = isPositioned || isItem || style.display.startsWith('inline');
  if (!isInOnePiece) return { blocks: [...background, ...blocks], content, stacked };
  // The box's stacked descendants still belong to the outer stacking context.
  const drawables = [...background, ...blocks, ...content];
  return isPositioned
    ? { ...NOTHING_TO_PAINT, stacked: [{ zIndex: 0, drawables }, ...stacked] }
    : { blocks: [], content: drawables, stacked };
}

function joinSteps(steps: readonly PaintSteps[]): PaintSteps {
  return {
    blocks: steps.flatMap(({ blocks }) => blocks),
    content: steps.flatMap(({ content }) => content),
    stacked: steps.flatMap(({ stacked }) => stacked),
  };
}

/** True if a box is a stacking context even without a `z-index`. */
function startsStackingContext(style: CSSStyleDeclaration): boolean {
  const { transform, translate, rotate, scale, filter } = style;
  return (
    [transform, translate, rotate, scale, filter].some((value) => value !== 'none') ||
    style.opacity !== '1' ||
    style.isolation === 'isolate' ||
    /fixed|sticky/.test(style.position) ||
    /layout|paint|strict|content/.test(style.contain) ||
    /transform|translate|rotate|scale|opacity/.test(style.willChange)
  );
}
