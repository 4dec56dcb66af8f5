import { range } from 'd3';
import { roundedRectPath } from './box-paths.js';
import {
  type CaptureContext,
  clipRectNeededForBox,
  createTextLine,
  readFontStyle,
  parseCssPaintColor,
} from './capture-styles.js';
import {
  type StyledTextRun,
  type Drawable,
  DEFAULT_PATH_STYLE,
  type PaintColor,
  type DrawablePath,
  type DrawableTextLine,
} from './drawable.js';
import { SVG_NAMESPACE } from './capture-html-text.js';

/** Captures an SVG shape, including the lines of its fill pattern. */
export function captureSvgShape(
  shape: SVGGraphicsElement,
  path: string,
  style: CSSStyleDeclaration,
  context: CaptureContext,
): Drawable[] {
  const clip = clipRectNeededForBox(context.clip, shape.getBoundingClientRect());
  if (clip === undefined || style.visibility === 'hidden' || path === '') return [];
  const matrix = matrixOf(shape);
  const stroke = parseCssPaintColor(style.stroke, context.opacity * Number(style.strokeOpacity));
  const width = Number.parseFloat(style.strokeWidth);
  const drawable: DrawablePath = {
    kind: 'path',
    path,
    matrix,
    fill: parseCssPaintColor(style.fill, context.opacity * Number(style.fillOpacity)),
    stroke: width === 0 ? null : stroke,
    width,
    dashes: dashesOf(style),
    join: style.strokeLinejoin as CanvasLineJoin,
    cap: style.strokeLinecap as CanvasLineCap,
    fillRule: style.fillRule as CanvasFillRule,
    clip,
  };
  const parts = style.paintOrder.startsWith('stroke')
    ? [
        { ...drawable, fill: null },
        { ...drawable, stroke: null },
      ]
    : [drawable];
  return [
    ...captureHatching(shape, style, drawable, context),
    ...parts.filter((part) => part.fill !== null || part.stroke !== null),
  ];
}

function matrixOf(element: SVGGraphicsElement): readonly number[] {
  const { a, b, c, d, e, f } = element.getScreenCTM() ?? new DOMMatrix();
  return [a, b, c, d, e, f];
}

function dashesOf({ strokeDasharray }: CSSStyleDeclaration): readonly number[] {
  const dashes = (strokeDasharray.match(/[\d.]+/g) ?? []).map(Number);
  return dashes.some((length, i) => i % 2 === 1 && length > 0) ? dashes : [];
}

/**
 * Converts an SVG shape to path data. Returns an empty string if nothing is visible, and null if the element is not a
 * shape.
 */
export function svgElementToPath(element: SVGElement): string | null {
  const attribute = (name: string) => Number.parseFloat(element.getAttribute(name) ?? '0') || 0;
  switch (element.localName) {
    case 'path':
      return element.getAttribute('d') ?? '';
    case 'circle': {
      const [x, y, r] = [attribute('cx'), attribute('cy'), attribute('r')];
      return r === 0
        ? ''
        : `M${x - r},${y}a${r},${r} 0 1 1 ${2 * r},0a${r},${r} 0 1 1 ${-2 * r},0Z`;
    }
    case 'rect': {
      const [width, height] = [attribute('width'), attribute('height')];
      const r = Math.min(attribute('rx') || attribute('ry'), width / 2, height / 2);
      return width * height === 0
        ? ''
        : roundedRectPath(attribute('x'), attribute('y'), width, height, [r, r, r, r]);
    }
    case 'line': {
      // Read the resolved coordinates, because the attributes can be percentages.
      const { x1, y1, x2, y2 } = element as SVGLineElement;
      return `M${x1.baseVal.value},${y1.baseVal.value}L${x2.baseVal.value},${y2.baseVal.value}`;
    }
    case 'polyline':
    case 'polygon': {
      const points = element.getAttribute('points')?.trim() ?? '';
      return points === '' ? '' : `M${points}${element.localName === 'polygon' ? 'Z' : ''}`;
    }
    default:
      return null;
  }
}

/** Replaces a pattern by lines, since few other programs support patterns. */
function captureHatching(
  element: SVGGraphicsElement,
  style: CSSStyleDeclaration,
  drawable: DrawablePath,
  { opacity }: CaptureContext,
): Drawable[] {
  const id = /^url\("#(.*)"\)/.exec(style.fill)?.[1];
  const pattern = id === undefined ? null : element.ownerDocument.getElementById(id);
  const line = pattern?.querySelector('path');
  if (!pattern || !line) return [];
  const { stroke, strokeWidth } = getComputedStyle(line);
  // Halve the stroke width, because the line lies on the edge of its pattern tile, which clips the other half.
  const width = Number.parseFloat(strokeWidth) / 2;
  const pitch = Number(pattern.getAttribute('width')) * Math.SQRT2;
  const { x, y, width: w, height: h } = element.getBBox();
  const isRound = element.localName === 'circle';
  const path = range(Math.ceil((x + y) / pitch) * pitch, x + y + w + h, pitch).map((sum) => {
    // Each hatch line consists of the points where x + y equals `sum`. Clip the line to the shape's box or circle.
    const middle = (sum + x + w / 2 - y - h / 2) / 2;
    const half = Math.sqrt(Math.max(0, (w * w) / 4 - (sum - x - w / 2 - y - h / 2) ** 2 / 2) / 2);
    const from = isRound ? middle - half : Math.max(x, sum - y - h);
    const to = isRound ? middle + half : Math.min(x + w, sum - y);
    return to > from ? `M${from},${sum - from}L${to},${sum - to}` : '';
  });
  return [
    {
      ...drawable,
      path: path.join(''),
      fill: null,
      stroke: parseCssPaintColor(stroke, opacity),
      width,
      dashes: [],
    },
  ];
}

/** The lines of an SVG text, one for each baseline. */
export function captureSvgText(
  element: SVGTextElement,
  elementStyle: CSSStyleDeclaration,
  context: CaptureContext,
): Drawable[] {
  const clip = clipRectNeededForBox(context.clip, element.getBoundingClientRect());
  if (clip === undefined || elementStyle.visibility === 'hidden') return [];
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = matrixOf(element);
  const toScreen = ({ x, y }: DOMPoint) => ({ x: a * x + c * y + e, y: b * x + d * y + f });
  const lines = new Map<number, StyledTextRun[]>();
  const charCount = element.getNumberOfChars();
  let first = 0;
  for (const node of textNodesIn(element)) {
    const last = Math.min(charCount, first + node.data.length) - 1;
    if (last < first) continue;
    const style = getComputedStyle(node.parentElement as Element);
    const paint = parseCssPaintColor(style.fill, context.opacity * Number(style.fillOpacity));
    const from = toScreen(element.getStartPositionOfChar(first));
    const to = toScreen(element.getEndPositionOfChar(last));
    first = last + 1;
    if (paint === null) continue;
    const y = Math.round(from.y * 10) / 10;
    const font = readFontStyle(style, Math.hypot(a, b));
    lines.set(y, [
      ...(lines.get(y) ?? []),
      { ...font, text: node.data, x: from.x, end: to.x, paint },
    ]);
  }
  const anchor = elementStyle.textAnchor as DrawableTextLine['anchor'];
  const background = parseCssPaintColor(elementStyle.stroke, context.opacity);
  return Array.from(lines).flatMap(([y, runs]): Drawable[] => {
    const line = createTextLine(runs, y, anchor, clip);
    return background === null ? [line] : [textBackground(line, background), line];
  });
}

/**
 * Returns a background rectangle that keeps text legible over lines. It replaces the text's outline stroke, which other
 * programs would draw over neighbouring letters.
 */
function textBackground({ y, runs, clip }: DrawableTextLine, fill: PaintColor): DrawablePath {
  const [{ size, x: left }, { end: right }] = [runs[0]!, runs.at(-1)!];
  const path = roundedRectPath(
    left - 2,
    y - 0.85 * size,
    right - left + 4,
    1.1 * size,
    [2, 2, 2, 2],
  );
  return { ...DEFAULT_PATH_STYLE, path, fill: { ...fill, opacity: 0.85 * fill.opacity }, clip };
}

function textNodesIn(element: Element): readonly Text[] {
  return Array.from(element.childNodes).flatMap((node) =>
    node.nodeType === Node.TEXT_NODE ? (node as Text) : textNodesIn(node as Element),
  );
}

/**
 * Copies the content of SVG `<marker>`s into ordinary elements, so it can be found and measured. Returns a function
 * that undoes this.
 */
export function expandSvgMarkers(root: Element): () => void {
  const corners = Array.from(root.querySelectorAll('polyline[marker-end]'), (line) => {
    const marker = root.querySelector(line.getAttribute('marker-end')?.slice(4, -1) ?? '');
    const points = line.getAttribute('points')?.trim().split(/\s+/) ?? [];
    const group = root.ownerDocument.createElementNS(SVG_NAMESPACE, 'g');
    for (const point of line.hasAttribute('marker-start') ? points : points.slice(-1)) {
      if (marker === null || point === '') continue;
      const corner = root.ownerDocument.createElementNS(SVG_NAMESPACE, 'g');
      corner.setAttribute('transform', `translate(${point})`);
      corner.append(...Array.from(marker.children, (child) => child.cloneNode(true)));
      group.append(corner);
    }
    line.after(group);
    return group;
  });
  return () => {
    for (const group of corners) group.remove();
  };
}
