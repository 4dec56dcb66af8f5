import {
  clipRectNeededForBox,
  toCssFont,
  createTextLine,
  measureInFontOf,
  readFontStyle,
  parseCssPaintColor,
  type CaptureContext,
} from './capture-styles.js';
import { captureCssBox } from './capture-css-boxes.js';
import { findEllipsisLimit, withEllipsis } from './capture-ellipsis.js';
import { captureTextFragments } from './capture-text-fragments.js';
import { DEFAULT_PATH_STYLE, type StyledTextRun, type Drawable } from './drawable.js';

export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

const ANCHOR_BY_TEXT_ALIGN: Readonly<Record<string, 'middle' | 'end'>> = {
  center: 'middle',
  right: 'end',
  end: 'end',
};

/** Adds Unicode's marks for right-to-left text, so that a canvas and an SVG put its punctuation on the correct side. */
const markRightToLeft = (text: string): string => `\u200F${text}\u200F`;

/** Captures the lines of text in an element. A line can contain runs with different styles. */
export function captureHtmlText(
  element: Element,
  style: CSSStyleDeclaration,
  context: CaptureContext,
): Drawable[] {
  if (style.visibility === 'hidden') return [];
  const { opacity, clip, measurer } = context;
  const lines: { y: number; runs: StyledTextRun[]; box: DOMRect; standsAlone: boolean }[] = [];
  const strikes: Drawable[] = [];
  const chips = new Set<Element>();
  for (const node of inlineTextNodes(element)) {
    const parent = node.parentElement as Element;
    const nodeStyle = getComputedStyle(parent);
    const isChip = parent !== element && parseCssPaintColor(nodeStyle.backgroundColor, 1) !== null;
    if (isChip) chips.add(parent);
    const paint = parseCssPaintColor(nodeStyle.color, opacity);
    if (paint === null) continue;
    const font = readFontStyle(nodeStyle, 1);
    measurer.font = toCssFont(font);
    const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } =
      measurer.measureText('x');
    for (const { text, box, isRightToLeft } of captureTextFragments(node, nodeStyle.direction)) {
      const y = box.top + (box.height + ascent - descent) / 2;
      const run = {
        ...font,
        text: isRightToLeft ? markRightToLeft(text) : text,
        x: box.left,
        end: box.right,
        paint,
      };
      if (nodeStyle.textDecorationLine.includes('line-through')) {
        const path = `M${box.left},${box.top + box.height / 2}H${box.right}`;
        strikes.push({ ...DEFAULT_PATH_STYLE, path, stroke: paint, width: font.size / 12, clip });
      }
      const line = lines.at(-1);
      const last = line?.runs.at(-1);
      const gap = last === undefined ? Infinity : box.left - last.end;
      // The runs of a line are laid out again in an SVG, which could reorder them or move a text off its chip.
      const standsAlone = isChip || isRightToLeft;
      // Start a new text line after a gap wider than a space, because the gap holds something else, such as an icon.
      const isAdjacent = gap > -2 && gap < box.height / 2;
      const continuesLine =
        line?.standsAlone === false && !standsAlone && Math.abs(line.y - y) <= 2 && isAdjacent;
      if (!continuesLine) lines.push({ y, runs: [run], box, standsAlone });
      else if (gap < 1) line.runs.push(run);
      else line.runs.push(spaceBetween(last!, run, measurer), run);
    }
  }
  const anchor = ANCHOR_BY_TEXT_ALIGN[style.textAlign] ?? 'start';
  const fills = [...chips].flatMap((chip) =>
    Array.from(chip.getClientRects()).flatMap((box) =>
      captureCssBox(getComputedStyle(chip), box, context),
    ),
  );
  const ellipsisLimit = findEllipsisLimit(element, style);
  const texts = lines.flatMap(({ y, runs: allRuns, box }): Drawable[] => {
    const runs = withEllipsis(allRuns, ellipsisLimit, measurer);
    const [left, right] = [runs[0]!.x, runs.at(-1)!.end];
    const lineBox = new DOMRect(left, box.top, right - left, box.height);
    const visibleClip = clipRectNeededForBox(clip, lineBox);
    return visibleClip === undefined ? [] : [createTextLine(runs, y, anchor, visibleClip)];
  });
  return [...fills, ...texts, ...strikes];
}

/** Returns the space between two runs, in the font of whichever run has a space of that width. */
function spaceBetween(
  before: StyledTextRun,
  after: StyledTextRun,
  measurer: CanvasRenderingContext2D,
): StyledTextRun {
  const misfit = (run: StyledTextRun): number =>
    Math.abs(measureInFontOf(run, ' ', measurer) - (after.x - before.end));
  const font = misfit(before) <= misfit(after) ? before : after;
  return { ...font, text: ' ', x: before.end, end: after.x };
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
