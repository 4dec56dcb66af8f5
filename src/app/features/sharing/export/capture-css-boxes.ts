import {
  boxPath,
  boxSidePath,
  borderTrianglePath,
  roundedRectPath,
  type BoxSize,
} from './box-paths.js';
import {
  type CaptureContext,
  clipRectNeededForBox,
  parseCssPaintColor,
  withOpacityOf,
} from './capture-styles.js';
import { type Drawable, type DrawablePath, DEFAULT_PATH_STYLE } from './drawable.js';
import type { PaintedBox } from './paint-order.js';

/** Dash and gap lengths for each border style, as multiples of the border's width. */
const BORDER_DASHES: Readonly<Record<string, readonly number[]>> = {
  dashed: [3, 2],
  dotted: [1, 1],
};

const NO_BORDER = { width: 0, stroke: null, dashes: [] };

/** The computed background of a log entry with bands: a gradient of one colour. */
const BAND = /^linear-gradient\((rgb\(.*?\)), \1\)/;

/** The background, border and outline of a box. */
export function captureCssBox(
  style: CSSStyleDeclaration,
  box: DOMRect,
  context: CaptureContext,
): Drawable[] {
  const { opacity } = context;
  const clip = clipRectNeededForBox(context.clip, box);
  if (clip === undefined || style.visibility === 'hidden') return [];
  const fill = parseCssPaintColor(style.backgroundColor, opacity);
  const sides = (['Top', 'Right', 'Bottom', 'Left'] as const).map((side) =>
    readLine(
      style[`border${side}Width`],
      style[`border${side}Style`],
      style[`border${side}Color`],
      opacity,
    ),
  );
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
  const border = hasUniformBorder && top.width > 0 ? top : NO_BORDER;
  const drawables: Drawable[] = [];
  if (fill !== null || border.stroke !== null)
    drawables.push({ ...common, ...border, path: boxPath(size, radii, border.width / 2), fill });
  const [, color] = BAND.exec(style.backgroundImage) ?? [];
  if (color !== undefined) {
    const path = bandsPath(style, size.width - radii[0]!, size.height - 2 * border.width);
    drawables.push({ ...common, path, fill: parseCssPaintColor(color, opacity) });
  }
  const widths = sides.map(({ width }) => width);
  for (const [i, side] of sides.entries()) {
    if (hasUniformBorder || side.width === 0 || side.stroke === null) continue;
    const triangle = borderTrianglePath(size, widths, i);
    drawables.push(
      triangle === null
        ? { ...common, ...side, path: boxSidePath(size, radii, side.width / 2, i) }
        : { ...common, path: triangle, fill: side.stroke },
    );
  }
  const outline = readLine(style.outlineWidth, style.outlineStyle, style.outlineColor, opacity);
  if (style.outlineStyle !== 'none' && outline.stroke !== null) {
    const inset = -Number.parseFloat(style.outlineOffset) - outline.width / 2;
    drawables.push({ ...common, ...outline, path: boxPath(size, radii, inset) });
  }
  return drawables;
}

/** Reads a border or an outline from its computed values. */
function readLine(
  cssWidth: string,
  lineStyle: string,
  color: string,
  opacity: number,
): Pick<DrawablePath, 'width' | 'stroke' | 'dashes'> {
  const width = Number.parseFloat(cssWidth);
  const dashes = (BORDER_DASHES[lineStyle] ?? []).map((length) => length * width);
  return { width, stroke: parseCssPaintColor(color, opacity), dashes };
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
