import { type Around, clipFor, fontOf, lineOf, lookOf, paintOf } from './look.js';
import type { Letters, Mark, Paint } from './mark.js';

export const SVG = 'http://www.w3.org/2000/svg';

/** Captures the lines of text in an element. A line can contain runs with different styles. */
export function textOf(
  element: Element,
  style: CSSStyleDeclaration,
  { opacity, clip, pen }: Around,
): Mark[] {
  if (style.visibility === 'hidden') return [];
  const lines: { y: number; runs: Letters[]; box: DOMRect }[] = [];
  for (const node of flowing(element)) {
    const own = getComputedStyle(node.parentElement as Element);
    const paint = paintOf(own.color, opacity);
    const look = lookOf(own, 1);
    pen.font = fontOf(look);
    const { fontBoundingBoxAscent: up, fontBoundingBoxDescent: down } = pen.measureText('x');
    for (const { text, box } of paint === null ? [] : linesIn(node)) {
      const y = box.top + (box.height + up - down) / 2;
      const run = { ...look, text, x: box.left, end: box.right, paint: paint as Paint };
      const line = lines.at(-1);
      const last = line?.runs.at(-1);
      if (line === undefined || last === undefined || Math.abs(line.y - y) > 2)
        lines.push({ y, runs: [run], box });
      else if (box.left - last.end < 1) line.runs.push(run);
      else line.runs.push({ ...run, text: ` ${text}`, x: last.end });
    }
  }
  const isRight = style.textAlign === 'right' || style.textAlign === 'end';
  const anchor = style.textAlign === 'center' ? 'middle' : isRight ? 'end' : 'start';
  return lines.flatMap(({ y, runs, box }): Mark[] => {
    const seen = clipFor(clip, box);
    return seen === undefined ? [] : [lineOf(runs, y, anchor, seen)];
  });
}

export const isInline = (element: Element) => getComputedStyle(element).display === 'inline';

/** The text nodes that flow into an element's lines, including those of inline children. */
function flowing(element: Element): readonly Text[] {
  return Array.from(element.childNodes).flatMap((node) => {
    if (node.nodeType === Node.TEXT_NODE)
      return node.nodeValue?.trim() === '' ? [] : (node as Text);
    return node.nodeType === Node.ELEMENT_NODE && isHtml(node) && isInline(node as Element)
      ? flowing(node as Element)
      : [];
  });
}

export const isHtml = ({ namespaceURI }: Node & { namespaceURI?: string | null }) =>
  namespaceURI !== SVG;

/** A text as the browser broke it into lines, with their positions. */
function linesIn(node: Text): { text: string; box: DOMRect }[] {
  const place = node.ownerDocument.createRange();
  const lines: { from: number; to: number; top: number }[] = [];
  // Lines can break after any space and after any Chinese character.
  for (const { index, 0: word } of node.data.matchAll(/[^\s\u2E80-\uFFFF]+|[\u2E80-\uFFFF]/g)) {
    place.setStart(node, index);
    place.setEnd(node, index + word.length);
    const { top, width } = place.getBoundingClientRect();
    const last = lines.at(-1);
    if (width === 0) continue;
    if (last !== undefined && Math.abs(top - last.top) < 2) last.to = index + word.length;
    else lines.push({ from: index, to: index + word.length, top });
  }
  return lines.map(({ from, to }) => {
    place.setStart(node, from);
    place.setEnd(node, to);
    return {
      text: node.data.slice(from, to).replaceAll(/\s+/g, ' '),
      box: place.getBoundingClientRect(),
    };
  });
}
