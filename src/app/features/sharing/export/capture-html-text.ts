import {
  type CaptureContext,
  clipRectNeededForBox,
  toCssFont,
  createTextLine,
  readFontStyle,
  parseCssPaintColor,
} from './capture-styles.js';
import type { StyledTextRun, Drawable } from './drawable.js';

export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

const ANCHOR_BY_TEXT_ALIGN: Readonly<Record<string, 'middle' | 'end'>> = {
  center: 'middle',
  right: 'end',
  end: 'end',
};

/** Captures the lines of text in an element. A line can contain runs with different styles. */
export function captureHtmlText(
  element: Element,
  style: CSSStyleDeclaration,
  { opacity, clip, measurer }: CaptureContext,
): Drawable[] {
  if (style.visibility === 'hidden') return [];
  const lines: { y: number; runs: StyledTextRun[]; box: DOMRect }[] = [];
  for (const node of inlineTextNodes(element)) {
    const nodeStyle = getComputedStyle(node.parentElement as Element);
    const paint = parseCssPaintColor(nodeStyle.color, opacity);
    if (paint === null) continue;
    const font = readFontStyle(nodeStyle, 1);
    measurer.font = toCssFont(font);
    const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } =
      measurer.measureText('x');
    for (const { text, box } of splitIntoLines(node)) {
      const y = box.top + (box.height + ascent - descent) / 2;
      const run = { ...font, text, x: box.left, end: box.right, paint };
      const line = lines.at(-1);
      const last = line?.runs.at(-1);
      const gap = last === undefined ? Infinity : box.left - last.end;
      // Start a new text line after a gap wider than a space, because the gap holds something else, such as an icon.
      const continuesLine = line !== undefined && Math.abs(line.y - y) <= 2 && gap < box.height / 2;
      if (!continuesLine) lines.push({ y, runs: [run], box });
      else if (gap < 1) line.runs.push(run);
      else line.runs.push({ ...run, text: ` ${text}`, x: box.left - gap });
    }
  }
  const anchor = ANCHOR_BY_TEXT_ALIGN[style.textAlign] ?? 'start';
  return lines.flatMap(({ y, runs, box }): Drawable[] => {
    const visibleClip = clipRectNeededForBox(clip, box);
    return visibleClip === undefined ? [] : [createTextLine(runs, y, anchor, visibleClip)];
  });
}

export const isInlineElement = (element: Element) => getComputedStyle(element).display === 'inline';

/** The text nodes that flow into an element's lines, including those of inline children. */
function inlineTextNodes(element: Element): readonly Text[] {
  return Array.from(element.childNodes).flatMap((node) => {
    if (node.nodeType === Node.TEXT_NODE)
      return node.nodeValue?.trim() === '' ? [] : (node as Text);
    const isHtmlElement = node.nodeType === Node.ELEMENT_NODE && isHtmlNode(node);
    const isInline = isHtmlElement && isInlineElement(node as Element);
    return isInline ? inlineTextNodes(node as Element) : [];
  });
}

export const isHtmlNode = ({ namespaceURI }: Node & { namespaceURI?: string | null }) =>
  namespaceURI !== SVG_NAMESPACE;

/** A text as the browser broke it into lines, with their positions. */
function splitIntoLines(node: Text): { text: string; box: DOMRect }[] {
  const range = node.ownerDocument.createRange();
  const lines: { from: number; to: number; top: number }[] = [];
  // Lines can break after a space, a dash, a Chinese character and much else.
  for (const { index, 0: word } of node.data.matchAll(/\w+|\S\p{M}*/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const { top, width } = range.getBoundingClientRect();
    const last = lines.at(-1);
    if (width === 0) continue;
    if (last !== undefined && Math.abs(top - last.top) < 2) last.to = index + word.length;
    else lines.push({ from: index, to: index + word.length, top });
  }
  return lines.map(({ from, to }) => {
    range.setStart(node, from);
    range.setEnd(node, to);
    return {
      text: node.data.slice(from, to).replaceAll(/\s+/g, ' '),
      box: range.getBoundingClientRect(),
    };
  });
}
