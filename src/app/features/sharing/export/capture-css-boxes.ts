import { type CaptureContext, clipRectNeededForBox, parseCssPaintColor } from './capture-styles.js';
import { type Drawable, DEFAULT_PATH_STYLE } from './drawable.js';

/** Dash and gap lengths for each border style, as multiples of the border's width. */
const BORDER_DASHES: Readonly<Record<string, readonly number[]>> = {
  dashed: [3, 2],
  dotted: [1, 1],
};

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
  const sides = (['Top', 'Right', 'Bottom', 'Left'] as const).map((side) => ({
    width:
      style[`border${side}Style`] === 'none' ? 0 : Number.parseFloat(style[`border${side}Width`]),
    stroke: parseCssPaintColor(style[`border${side}Color`], opacity),
  }));
  const [top, right, bottom, left] = sides;
  const hasUniformBorder = sides.every(({ width }) => width === top!.width) && top!.width > 0;
  const width = hasUniformBorder ? top!.width : 0;
  const stroke = hasUniformBorder ? top!.stroke : null;
  const isRotated = style.rotate !== 'none';
  const size = isRotated
    ? { width: Number.parseFloat(style.width), height: Number.parseFloat(style.height) }
    : box;
  const middle = { x: box.left + box.width / 2, y: box.top + box.height / 2 };
  const angle = isRotated ? (Number.parseFloat(style.rotate) * Math.PI) / 180 : 0;
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const matrix = [cos, sin, -sin, cos, middle.x, middle.y];
  const dashes = (BORDER_DASHES[style.borderTopStyle] ?? []).map((length) => length * width);
  const drawables: Drawable[] = [];
  if (fill !== null || stroke !== null) {
    const [w, h] = [size.width - width, size.height - width];
    const radius = Math.max(0, cornerRadius(style, size) - width / 2);
    const path = roundedRectPath(-w / 2, -h / 2, w, h, radius);
    drawables.push({ ...DEFAULT_PATH_STYLE, matrix, path, fill, stroke, width, dashes, clip });
  }
  const [, color] = BAND.exec(style.backgroundImage) ?? [];
  if (color !== undefined) {
    const path = bandsPath(style, size.width - cornerRadius(style, size), size.height - 2 * width);
    drawables.push({
      ...DEFAULT_PATH_STYLE,
      matrix,
      path,
      fill: parseCssPaintColor(color, opacity),
      clip,
    });
  }
  if (hasUniformBorder) return drawables;
  const lines = [
    { side: top!, path: (w: number) => `M${box.left},${box.top + w}H${box.right}` },
    { side: right!, path: (w: number) => `M${box.right - w},${box.top}V${box.bottom}` },
    { side: bottom!, path: (w: number) => `M${box.left},${box.bottom - w}H${box.right}` },
    { side: left!, path: (w: number) => `M${box.left + w},${box.top}V${box.bottom}` },
  ];
  for (const { side, path } of lines) {
    if (side.width === 0 || side.stroke === null) continue;
    drawables.push({
      ...DEFAULT_PATH_STYLE,
      path: path(side.width / 2),
      stroke: side.stroke,
      width: side.width,
      clip,
    });
  }
  return drawables;
}

/** Returns the bands of an entry, in a rectangle around the origin. */
function bandsPath(style: CSSStyleDeclaration, width: number, height: number): string {
  const band = Number.parseFloat(style.backgroundSize.split(' ')[1] ?? '');
  return Array.from(new Set(style.backgroundPositionY.split(', ')), (percent) => {
    const top = (Number.parseFloat(percent) / 100) * (height - band) - height / 2;
    return roundedRectPath(-width / 2, top, width, band, 0);
  }).join('');
}

function cornerRadius(
  style: CSSStyleDeclaration,
  { width, height }: { width: number; height: number },
) {
  const radius = Number.parseFloat(style.borderTopLeftRadius);
  const maxRadius = Math.min(width, height) / 2;
  return Math.min(
    maxRadius,
    style.borderTopLeftRadius.endsWith('%') ? (radius / 50) * maxRadius : radius,
  );
}

export function roundedRectPath(
  x: number,
  y: number,
  width: number,
  height: number,
  r: number,
): string {
  if (r === 0) return `M${x},${y}h${width}v${height}h${-width}Z`;
  const corner = (dx: number, dy: number) => `a${r},${r} 0 0 1 ${dx * r},${dy * r}`;
  const [w, h] = [width - 2 * r, height - 2 * r];
  return `M${x + r},${y}h${w}${corner(1, 1)}v${h}${corner(-1, 1)}h${-w}${corner(-1, -1)}v${-h}${corner(1, -1)}Z`;
}

/**
 * Captures `::before` and `::after` if they have no text, and are positioned absolutely or come first in a flex row.
 */
export function capturePseudoElements(
  element: Element,
  elementStyle: CSSStyleDeclaration,
  box: DOMRect,
  context: CaptureContext,
): Drawable[] {
  return ['::before', '::after'].flatMap((name): Drawable[] => {
    const style = getComputedStyle(element, name);
    const isFirst = name === '::before' && elementStyle.display === 'flex';
    const isPlaced = style.position === 'absolute' || isFirst;
    if (style.content !== '""' || style.display === 'none' || !isPlaced) return [];
    const [left, top, width, height] = [style.left, style.top, style.width, style.height].map(
      (length) => Number.parseFloat(length) || 0,
    ) as [number, number, number, number];
    const x = box.left + Number.parseFloat(elementStyle.borderLeftWidth) + left;
    const y = box.top + Number.parseFloat(elementStyle.borderTopWidth) + top;
    return captureCssBox(style, new DOMRect(x, y, width, height), context);
  });
}
