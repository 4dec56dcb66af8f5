import { min } from 'd3';
import { unnamedCommandAt } from '../../../core/history/placeholder-command.js';
import {
  commandLines,
  shortestCommand,
  isKeyValueText,
  isLongCommand,
  shortenCommand,
} from '../../ui/shorten-command.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import type { LogColumns } from './log-columns.js';
import type { CellHeight } from './row-layout.js';

/** Widths of a cell in em. At the usual text size, `min` is the 24 px that WCAG 2.5.8 asks of a target. */
export const CELL_WIDTH_EM = { max: 6, min: 1.72, figure: 1.05 } as const;

/** The room in a cell. */
export interface CellSpace extends CellHeight {
  readonly widthEm: number;
}

export interface CellLayout {
  readonly className: string;
  /** The lines of the command, which may be shortened. */
  readonly lines: readonly string[];
}

/** A layout with the smallest width that it needs. */
interface CellForm extends CellLayout {
  readonly widthEm: number;
}

/* The largest font size, and the minimum width of each cell layout, in em. */
const LARGE_TEXT_EM = 1.1;
const MIN_WIDTH_EM = { beside: 4.25, above: 2 } as const;
/**
 * The width in a cell that text cannot use: gap, border and padding, plus the term's “t” if it is beside the command.
 * Large text has more padding than small text.
 */
const SPARE_EM = { large: 2, small: 1.45, above: 0.44, dense: 0.55 } as const;
/** The letter spacing of a dense cell, and the gap before its term, as in `log-cell.css`. */
const DENSE_EM = { spacing: -0.04 * SMALL_TEXT_EM, gap: 0.35 } as const;

const smallWidthEm = (text: string): number => textWidth(text, SMALL_TEXT_EM, 'mono');
const denseWidthEm = (text: string): number =>
  smallWidthEm(text) + Array.from(text).length * DENSE_EM.spacing;

/**
 * Chooses a cell's CSS class and command text. The command goes beside or above the term if there is room, and is then
 * packed more densely or shortened. A narrow cell shows only the term, as "t2" or just "2". `rivals` are the commands
 * that other logs have at this index.
 */
export function layOutCell(
  text: string,
  term: number,
  space: CellSpace,
  rivals: readonly string[] = [],
): CellLayout {
  const { widthEm } = space;
  const hasTwoLines = space.maxLines > 1;
  const lines = [text];
  const textEm = smallWidthEm(text);
  const isWide = widthEm >= MIN_WIDTH_EM.beside;
  const restEm = widthEm - smallWidthEm(`${term}`);
  const besideEm = restEm - SPARE_EM.small;
  const aboveEm = widthEm - SPARE_EM.above;
  const fitsBeside = textEm <= besideEm;
  const fitsAbove = hasTwoLines && widthEm >= MIN_WIDTH_EM.above && textEm <= aboveEm;
  if (isWide && textWidth(text, LARGE_TEXT_EM, 'mono') <= restEm - SPARE_EM.large)
    return { className: 'beside', lines };
  if (fitsAbove && !(isWide && fitsBeside)) return { className: 'above', lines };
  if (fitsBeside) return { className: 'beside small-text', lines };
  const dense =
    (isWide ? isKeyValueText(text) : isLongCommand(text)) &&
    layOutDenseCell(text, term, space, rivals);
  if (dense) return dense;
  if (!isWide) return layOutTermCell(text, term, widthEm);
  // Names such as “config” have narrower letters and no value, so CSS truncates them.
  const fits = (short: string) => smallWidthEm(short) <= (hasTwoLines ? aboveEm : besideEm);
  return {
    className: hasTwoLines ? 'above' : 'beside small-text',
    lines: text.includes('=') ? [shortenCommand(text, fits)] : lines,
  };
}

/** Lays out the cell at an index as its column requires. Without any command, it has a plain number, as in the paper. */
export function layOutCellInColumn(
  text: string,
  term: number,
  index: number,
  space: CellSpace,
  { commandsFrom, rivals }: LogColumns,
): CellLayout {
  if (commandsFrom === Infinity || text === unnamedCommandAt(index))
    return { className: 'term-only number-only bare-term', lines: [text] };
  return index < commandsFrom
    ? layOutTermCell(text, term, space.widthEm)
    : layOutCell(text, term, space, rivals?.get(index));
}

/** Lays out a cell that shows its command only while it is pointed at. */
function layOutTermCell(text: string, term: number, widthEm: number): CellLayout {
  const fitsLetter = widthEm >= smallWidthEm(`t${term}`) + SPARE_EM.above;
  return { className: fitsLetter ? 'term-only' : 'term-only number-only', lines: [text] };
}

/**
 * Fits a command into a cell without padding. The term is left to the cell's colour if that keeps the command whole.
 * Returns undefined if too little of the command would remain.
 */
function layOutDenseCell(
  text: string,
  term: number,
  space: CellSpace,
  rivals: readonly string[],
): CellLayout | undefined {
  const fitting = (forms: readonly CellForm[]) =>
    forms.find(({ widthEm }) => widthEm <= space.widthEm);
  const withTerm = (short: string) => fitting(formsWithTerm(short, term, space));
  const whole = withTerm(text) ?? fitting(formsWithoutTerm(text, space));
  if (whole !== undefined) return whole;
  if (space.widthEm < MIN_WIDTH_EM.beside && !withTerm(shortestCommand(text))) return undefined;
  return withTerm(shortenCommand(text, (short) => withTerm(short) !== undefined, rivals));
}

/** Lists a command on one line and, if the cell is high enough, on two. */
const lineChoices = (text: string, maxLines: number): readonly (readonly string[])[] =>
  [[text], commandLines(text)].filter(({ length }) => length <= maxLines);

function denseForm(className: string, lines: readonly string[], lastLineEm = 0): CellForm {
  const widthEm = Math.max(lastLineEm, ...lines.map(denseWidthEm)) + SPARE_EM.dense;
  return { className: `dense ${className}`, lines, widthEm };
}

function formsWithTerm(text: string, term: number, { maxLines }: CellHeight): readonly CellForm[] {
  const termEm = smallWidthEm(`t${term}`);
  return [
    ...lineChoices(text, maxLines).map((lines) =>
      denseForm('term-after', lines, denseWidthEm(lines.at(-1) ?? '') + DENSE_EM.gap + termEm),
    ),
    ...lineChoices(text, maxLines - 1).map((lines) => denseForm('term-below', lines, termEm)),
  ];
}

const formsWithoutTerm = (text: string, { maxLines }: CellHeight): readonly CellForm[] =>
  lineChoices(text, maxLines).map((lines) => denseForm('no-term', lines));

/** The widths in em from which a cell shows more and more of its entry. */
export interface CellWidths {
  /** The value is whole, but the key may be shortened or missing. */
  readonly value: number;
  /** The command is whole, but the term may be missing. */
  readonly command: number;
  /** The command and the term are both shown. */
  readonly entry: number;
}

/** Keeps rounding errors from making a cell too narrow for the text that it was measured for. */
const TOLERANCE_EM = 0.01;

const narrowestOf = (forms: readonly CellForm[]): number =>
  (min(forms, ({ widthEm }) => widthEm) ?? 0) + TOLERANCE_EM;

export function cellWidthsFor(text: string, term: number, height: CellHeight): CellWidths {
  if (text === '') return { value: 0, command: 0, entry: 0 };
  if (!isLongCommand(text)) {
    const spareEm = height.maxLines > 1 ? SPARE_EM.above : SPARE_EM.small + smallWidthEm(`${term}`);
    const textEm = Math.max(smallWidthEm(text), smallWidthEm(`t${term}`));
    const entry =
      Math.min(CELL_WIDTH_EM.max, Math.max(MIN_WIDTH_EM.above, textEm + spareEm)) + TOLERANCE_EM;
    return { value: entry, command: entry, entry };
  }
  const command = narrowestOf(formsWithoutTerm(text, height));
  return {
    value: Math.min(command, narrowestOf(formsWithTerm(shortestCommand(text), term, height))),
    command,
    entry: narrowestOf(formsWithTerm(text, term, height)),
  };
}
