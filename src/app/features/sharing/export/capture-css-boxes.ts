import { boxPath, boxSidePath, roundedRectPath, type BoxSize } from './box-paths.js';
import {
  type CaptureContext,
  clipRectNeededForBox,
  parseCssPaintColor,
  withOpacityOf,
} from './capture-styles.js';
import { type Drawable, DEFAULT_PATH_STYLE } from './drawable.js';
import type { PaintedBox } from './paint-order.js';

/** Dash and gap lengths for each border style, as multiples of the border's width. */
const BORDER_DASHES: Readonly<Record<string, readonly number[]>> = {
  dashed: [3, 2],
  dotted: [1, 1],
};

const NO_BORDER = { width: 0, stroke: null, dashes: [] };

/** The computed background of a log entry with bands: a gradient of one colour. */
const BAND = /^linear-gradient\((rgb\(.*?\)), \1\)/;

/** The background and border of a box. */
export function captureCssBox(
  style: CSSStyleDeclaration,
  box: DOMRect,
  context: CaptureContext,
): Drawable[] {
  const { opacity } = context;
  const clip = clipRectNeededForBox(context.clip, box);
  if (clip === undefined || style.visibility === 'hidden') return [];
  const fill = parseCssPaintColor(style.backgroundColor, opacity);
  const sides = (['Top', 'Right', 'Bottom', 'Left'] as const).map((side) => {
    const width = Number.parseFloat(style[`border${side}Width`]);
    return {
      width,
      stroke: parseCssPaintColor(style[`border${side}Color`], opacity),
      dashes: (BORDER_DASHES[style[`border${side}Style`]] ?? []).map((length) => length * width),
    };
  });
  const isRotated = style.rotate !== 'none';
  const size = isRotated
    ? { width: Number.parseFloat(style.width), height: Number.parseFloat(style.height) }
    : box;
  const angle = isRotated ? (Number.parseFloat(style.rotate) * Math.PI) / 180 : 0;
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const matrix = [cos, sin, -sin, cos, box.left + box.width / 2, box.top + box.height / 2];
  const common = { ...DEFAULT_PATH_STYLE, matrix, clip };
  const radii = cornerRadii(style, size);
  const top = sides[0]!;
  const hasUniformBorder = sides.every(
    ({ width, dashes, stroke }) =>
      width === top.width && dashes[0] === top.dashes[0] && stroke?.color === top.stroke?.color,
  );
  const outline = hasUniformBorder && top.width > 0 ? top : NO_BORDER;
  const drawables: Drawable[] = [];
  if (fill !== null || outline.stroke !== null)
    drawables.push({ ...common, ...outline, path: boxPath(size, radii, outline.width / 2), fill });
  const [, color] = BAND.exec(style.backgroundImage) ?? [];
  if (color !== undefined) {
    const path = bandsPath(style, size.width - radii[0]!, size.height - 2 * outline.width);
    drawables.push({ ...common, path, fill: parseCssPaintColor(color, opacity) });
  }
  if (hasUniformBorder) return drawables;
  for (const [i, side] of sides.entries())
    if (side.width > 0 && side.stroke !== null)
      drawables.push({ ...common, ...side, path: boxSidePath(size, radii, side.width / 2, i) });
  return drawables;
}

/** Returns the bands of an entry, in a rectangle around the origin. */
function bandsPath(style: CSSStyleDeclaration, width: number, height: number): string {
  const band = Number.parseFloat(style.backgroundSize.split(' ')[1] ?? '');
  return Array.from(new Set(style.backgroundPositionY.split(', ')), (percent) => {
    const top = (Number.parseFloat(percent) / 100) * (height - band) - height / 2;
    return roundedRectPath(-width / 2, top, width, band, []);
  }).join('');
}

/** Returns the radii of a box's corners, clockwise from the top left. */
function cornerRadii(style: CSSStyleDeclaration, { width, height }: BoxSize): readonly number[] {
  const maxRadius = Math.min(width, height) / 2;
  return (['TopLeft', 'TopRight', 'BottomRight', 'BottomLeft'] as const).map((corner) => {
    const value = style[`border${corner}Radius`];
    const radius = Number.parseFloat(value);
    return Math.min(maxRadius, value.endsWith('%') ? (radius / 50) * maxRadius : radius);
  });
}

/**
 * Captures `::before` or `::after` if it has no text, and is positioned absolutely or comes first in a flex row.
 * Otherwise it returns null.
 */
export function capturePseudoElement(
  element: Element,
  name: '::before' | '::after',
  context: CaptureContext,
): Pick<PaintedBox, 'style' | 'background'> | null {
  const style = getComputedStyle(element, name);
  if (style.content !== '""' || style.display === 'none') return null;
  const elementStyle = getComputedStyle(element);
  const isFirst = name === '::before' && elementStyle.display === 'flex';
  if (style.position !== 'absolute' && !isFirst) return null;
  const [left, top, width, height] = [style.left, style.top, style.width, style.height].map(
    (length) => Number.parseFloat(length) || 0,
  ) as [number, number, number, number];
  const box = element.getBoundingClientRect();
  const x = box.left + Number.parseFloat(elementStyle.borderLeftWidth) + left;
  const y = box.top + Number.parseFloat(elementStyle.borderTopWidth) + top;
  const ownBox = new DOMRect(x, y, width, height);
  return { style, background: captureCssBox(style, ownBox, withOpacityOf(style, context)) };
}
