import { groups } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import type { Verdict } from '../../../i18n/describe/verdicts.js';
import { SMALL_TEXT_EM, textWidth, type Font } from '../../ui/text-width.js';
import type { LogGeometry } from './annotation-geometry.js';

/** A verdict in the page's language. A text that is not shown is empty. */
export interface VerdictText extends Pick<Verdict, 'node' | 'tone' | 'isOneOfSeveral'> {
  readonly text: string;
  readonly compared: string;
  /** The texts to show if several servers share the verdict. */
  readonly plural?: Pick<VerdictText, 'text' | 'compared'>;
}

export interface VerdictInRow extends VerdictText {
  /** The position, size and font size, in px. */
  readonly box: Readonly<Record<'left' | 'top' | 'width' | 'height' | 'fontSize', number>>;
}

export interface VerdictBelowRows extends VerdictText {
  /** The servers that reached this verdict, in the order of their rows. */
  readonly nodes: readonly NodeId[];
}

interface VerdictLayout {
  readonly inRows: readonly VerdictInRow[];
  readonly below: readonly VerdictBelowRows[];
}

/** The distance that is added between the commitIndex and a verdict, in em. */
const START_GAP_EM = 0.4;
/** The distance between a verdict and the end of its row, in em. */
const END_GAP_EM = 0.3;
/** Font sizes in em. A verdict takes the first that fits. */
const FONT_EM = { verdict: [1.25, 1.1, 1], compared: 0.9 } as const;
/** The line height, as a multiple of the font size. */
const LINE_HEIGHT = 1.1;
const MAX_LINES = 2;
/** Sizes under the rows, in em: the padding at both sides, a server's name, and the verdict's font. */
const CAPTION_EM = { padding: 2.2, name: 2.3, font: 1.05 } as const;

export const captionWidthEm = ({ spans, em }: LogGeometry): number =>
  spans.row.width / em - CAPTION_EM.padding;

/** The estimated height of a text that wraps at spaces and after a Chinese colon; Infinity if it is too long. All in px. */
function heightOf(text: string, fontSize: number, font: Font, width: number): number {
  if (text === '') return 0;
  const fits = (line: string) => textWidth(line.trim(), fontSize, font) <= width;
  const lines: string[] = [];
  for (const word of text.split(/(?<=[ ：])(?!\d)/)) {
    const line = lines.pop() ?? '';
    lines.push(...(fits(line + word) ? [line + word] : [line, word]));
  }
  const isShortEnough = lines.length <= MAX_LINES && lines.every(fits);
  return isShortEnough ? lines.length * LINE_HEIGHT * fontSize : Infinity;
}

const isSameText = (a: VerdictText, b: VerdictText): boolean =>
  a.text === b.text && a.compared === b.compared;

/** Joins verdicts with one text. Their compared values are kept only if they are the same too. */
function joinVerdicts(
  chosen: VerdictText,
  sharing: readonly VerdictText[],
  geometry: LogGeometry,
): VerdictBelowRows {
  const nodes = geometry.logs
    .map(({ node }) => node)
    .filter((id) => sharing.some(({ node }) => node === id));
  const { text, compared } = { ...chosen, ...(nodes.length > 1 && chosen.plural) };
  // The caption has two lines, so the compared values are left out if either text wraps.
  const isShown =
    sharing.every((one) => isSameText(one, chosen)) &&
    fitsOnLine({ text, compared, nodes }, geometry);
  return { ...chosen, nodes, text, compared: isShown ? compared : '' };
}

const fitsOnLine = (
  { text, compared, nodes }: Pick<VerdictBelowRows, 'text' | 'compared' | 'nodes'>,
  geometry: LogGeometry,
): boolean =>
  Math.max(textWidth(text, CAPTION_EM.font, 'serif'), textWidth(compared, SMALL_TEXT_EM)) <=
  captionWidthEm(geometry) - nodes.length * CAPTION_EM.name;

/** Puts the verdicts of all servers in the headline on the caption's lines. If they do not fit, none is shown. */
function joinAllVerdicts(
  all: readonly VerdictText[],
  geometry: LogGeometry,
): readonly VerdictBelowRows[] {
  const lines = groups(all, ({ text }) => text).map(([, sharing]) =>
    joinVerdicts(sharing[0]!, sharing, geometry),
  );
  if (lines.length === 1) return lines;
  const short = lines.map((line) => ({ ...line, compared: '' }));
  return short.length <= MAX_LINES && short.every((one) => fitsOnLine(one, geometry)) ? short : [];
}

/**
 * Chooses what to show under the rows: both parts of a safety violation, the verdicts of all servers in the headline,
 * or else the newest verdict, preferring a rejection.
 */
function chooseBelow(
  all: readonly VerdictText[],
  geometry: LogGeometry,
): readonly VerdictBelowRows[] {
  if (all.every(({ tone }) => tone === 'violation'))
    return all.map((verdict) => ({ ...verdict, nodes: [verdict.node] }));
  const together = all.filter(({ isOneOfSeveral }) => isOneOfSeveral);
  if (together.length > 0) return joinAllVerdicts(together, geometry);
  const distinct = all.filter((one) => one === all.find((other) => isSameText(one, other)));
  const chosen = distinct.findLast(({ tone }) => tone !== 'plain') ?? distinct.at(-1);
  if (chosen === undefined) return [];
  // A bug's name can be too long for the caption's two lines. The headline names it too.
  const widthEm = captionWidthEm(geometry) - CAPTION_EM.name;
  if (
    chosen.tone === 'bug' &&
    heightOf(chosen.text, CAPTION_EM.font, 'serif', widthEm) === Infinity
  )
    return [];
  return [
    joinVerdicts(
      chosen,
      all.filter((one) => isSameText(one, chosen)),
      geometry,
    ),
  ];
}

/**
 * Puts each verdict in its server's row, after the `usedWidth` px of the logs and the commitIndex that follows them. If
 * there is no room before the last `besideWidth` px of the row, one verdict is shown under the rows.
 */
export function layOutVerdicts(
  all: readonly VerdictText[],
  geometry: LogGeometry,
  usedWidth: number,
  besideWidth = 0,
): VerdictLayout {
  const { logs, rows, spans, em } = geometry;
  const end = spans.row.width - besideWidth;
  const left = end - (spans.cells.width - usedWidth) + START_GAP_EM * em;
  const [width, height] = [end - left - END_GAP_EM * em, rows.row];
  const fits = ({ text, compared }: VerdictText, size: number) =>
    heightOf(text, size * em, 'serif', width) +
      heightOf(compared, FONT_EM.compared * em, 'sans', width) <=
    height;
  const size = FONT_EM.verdict.find((one) => all.every((verdict) => fits(verdict, one)));
  if (size === undefined) return { inRows: [], below: chooseBelow(all, geometry) };
  const inRows = all.map((verdict) => {
    const top = height * logs.findIndex(({ node }) => node === verdict.node);
    const box = { left, top, width, height, fontSize: size * em };
    return { ...verdict, box };
  });
  return { inRows, below: [] };
}
