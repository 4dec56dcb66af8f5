import { range } from 'd3';
import { rounded } from './boxes.js';
import { type Around, clipFor, lineOf, lookOf, paintOf } from './look.js';
import { type Letters, type Mark, PLAIN, type Paint, type Shape, type Writing } from './mark.js';
import { SVG } from './texts.js';

/** Captures an SVG shape, including the lines of its fill pattern. */
export function shapeOf(
  shape: SVGGraphicsElement,
  path: string,
  style: CSSStyleDeclaration,
  around: Around,
): Mark[] {
  const clip = clipFor(around.clip, shape.getBoundingClientRect());
  if (clip === undefined || style.visibility === 'hidden' || path === '') return [];
  const matrix = matrixOf(shape);
  const stroke = paintOf(style.stroke, around.opacity * Number(style.strokeOpacity));
  const width = Number.parseFloat(style.strokeWidth);
  const mark: Shape = {
    kind: 'shape',
    path,
    matrix,
    fill: paintOf(style.fill, around.opacity * Number(style.fillOpacity)),
    stroke: width === 0 ? null : stroke,
    width,
    dashes: dashesOf(style),
    join: style.strokeLinejoin as CanvasLineJoin,
    clip,
  };
  const isSeen = mark.fill !== null || mark.stroke !== null;
  return [...hatchOf(shape, style, mark, around), ...(isSeen ? [mark] : [])];
}

function matrixOf(element: SVGGraphicsElement): readonly number[] {
  const { a, b, c, d, e, f } = element.getScreenCTM() ?? new DOMMatrix();
  return [a, b, c, d, e, f];
}

function dashesOf({ strokeDasharray }: CSSStyleDeclaration): readonly number[] {
  const dashes = (strokeDasharray.match(/[\d.]+/g) ?? []).map(Number);
  return dashes.some((length, i) => i % 2 === 1 && length > 0) ? dashes : [];
}

/** Returns an empty string if nothing is visible, and null if the element is not a shape. */
export function outlineOf(element: SVGElement): string | null {
  const at = (name: string) => Number.parseFloat(element.getAttribute(name) ?? '0') || 0;
  switch (element.localName) {
    case 'path':
      return element.getAttribute('d') ?? '';
    case 'circle': {
      const [x, y, r] = [at('cx'), at('cy'), at('r')];
      return r === 0
        ? ''
        : `M${x - r},${y}a${r},${r} 0 1 1 ${2 * r},0a${r},${r} 0 1 1 ${-2 * r},0Z`;
    }
    case 'rect': {
      const [width, height] = [at('width'), at('height')];
      const r = Math.min(at('rx') || at('ry'), width / 2, height / 2);
      return width * height === 0 ? '' : rounded(at('x'), at('y'), width, height, r);
    }
    case 'line':
      return `M${at('x1')},${at('y1')}L${at('x2')},${at('y2')}`;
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
function hatchOf(
  element: SVGGraphicsElement,
  style: CSSStyleDeclaration,
  mark: Shape,
  { opacity }: Around,
): Mark[] {
  const id = /^url\("#(.*)"\)/.exec(style.fill)?.[1];
  const pattern = id === undefined ? null : element.ownerDocument.getElementById(id);
  const line = pattern?.querySelector('path');
  if (!pattern || !line) return [];
  const { stroke, strokeWidth } = getComputedStyle(line);
  // A line at the edge of its pattern shows only half its width.
  const width = Number.parseFloat(strokeWidth) / 2;
  const pitch = Number(pattern.getAttribute('width')) * Math.SQRT2;
  const { x, y, width: w, height: h } = element.getBBox();
  const isRound = element.localName === 'circle';
  const path = range(Math.ceil((x + y) / pitch) * pitch, x + y + w + h, pitch).map((sum) => {
    // All points whose x + y equals this sum, between the edges of a box or of the circle in it.
    const middle = (sum + x + w / 2 - y - h / 2) / 2;
    const half = Math.sqrt(Math.max(0, (w * w) / 4 - (sum - x - w / 2 - y - h / 2) ** 2 / 2) / 2);
    const from = isRound ? middle - half : Math.max(x, sum - y - h);
    const to = isRound ? middle + half : Math.min(x + w, sum - y);
    return to > from ? `M${from},${sum - from}L${to},${sum - to}` : '';
  });
  return [
    {
      ...mark,
      path: path.join(''),
      fill: null,
      stroke: paintOf(stroke, opacity),
      width,
      dashes: [],
    },
  ];
}

/** The lines of an SVG text, one for each baseline. */
export function written(element: SVGTextElement, own: CSSStyleDeclaration, around: Around): Mark[] {
  const clip = clipFor(around.clip, element.getBoundingClientRect());
  if (clip === undefined || own.visibility === 'hidden') return [];
  const [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0] = matrixOf(element);
  const place = ({ x, y }: DOMPoint) => ({ x: a * x + c * y + e, y: b * x + d * y + f });
  const lines = new Map<number, Letters[]>();
  const all = element.getNumberOfChars();
  let first = 0;
  for (const node of textsIn(element)) {
    const last = Math.min(all, first + node.data.length) - 1;
    if (last < first) continue;
    const style = getComputedStyle(node.parentElement as Element);
    const paint = paintOf(style.fill, around.opacity);
    const from = place(element.getStartPositionOfChar(first));
    const to = place(element.getEndPositionOfChar(last));
    first = last + 1;
    if (paint === null) continue;
    const y = Math.round(from.y * 10) / 10;
    const look = lookOf(style, Math.hypot(a, b));
    lines.set(y, [
      ...(lines.get(y) ?? []),
      { ...look, text: node.data, x: from.x, end: to.x, paint },
    ]);
  }
  const anchor = own.textAnchor as Writing['anchor'];
  const ground = paintOf(own.stroke, around.opacity);
  return Array.from(lines).flatMap(([y, runs]): Mark[] => {
    const line = lineOf(runs, y, anchor, clip);
    return ground === null ? [line] : [paper(line, ground), line];
  });
}

/** A background for text that crosses lines. Other programs would draw the text's stroke over neighbouring letters. */
function paper({ y, runs, clip }: Writing, fill: Paint): Shape {
  const [{ size, x: left }, { end: right }] = [runs[0]!, runs.at(-1)!];
  const path = rounded(left - 2, y - 0.85 * size, right - left + 4, 1.1 * size, 2);
  return { ...PLAIN, path, fill: { ...fill, opacity: 0.85 * fill.opacity }, clip };
}

function textsIn(element: Element): readonly Text[] {
  return Array.from(element.childNodes).flatMap((node) =>
    node.nodeType === Node.TEXT_NODE ? (node as Text) : textsIn(node as Element),
  );
}

/** Turns markers into elements of their own, so they can be found and measured. Returns a function that undoes this. */
export function unfoldCorners(root: Element): () => void {
  const corners = Array.from(root.querySelectorAll('polyline[marker-end]'), (line) => {
    const marker = root.querySelector(line.getAttribute('marker-end')?.slice(4, -1) ?? '');
    const points = line.getAttribute('points')?.trim().split(/\s+/) ?? [];
    const group = root.ownerDocument.createElementNS(SVG, 'g');
    for (const point of line.hasAttribute('marker-start') ? points : points.slice(-1)) {
      if (marker === null || point === '') continue;
      const corner = root.ownerDocument.createElementNS(SVG, 'g');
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
