import type { Entry } from '../../../core/raft/node.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type { DeletionAnnotation } from '../../../teaching/annotations/annotation-types.js';
import { shortestCommand, isLongCommand, shortenCommand } from '../../ui/shorten-command.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import type { CellWidths } from './cell-layout.js';
import { indexRangePixelBounds, type LogColumns } from './log-columns.js';

export interface PlacedStruckOutEntry {
  readonly index: number;
  readonly entry: Entry;
  /** Its slot, in px. */
  readonly box: { readonly left: number; readonly width: number };
  /**
   * How the deleted entry is drawn. It stays `in-slot` if no entry has replaced it. Otherwise it is `side-by-side` with the
   * new entry, is `hanging` under it, is a `tag` with its term before the new entry, or is only a red `corner`.
   */
  readonly form: 'in-slot' | 'hanging' | 'side-by-side' | 'tag' | 'corner';
  readonly text: string;
  /** The part of the slot's width that the new entry gives up, in px. */
  readonly taken: number;
  /** The width in px that is reserved for the nextIndex triangle, if the deleted entry is drawn under its slot. */
  readonly spared: number;
}

/**
 * Widths in em. `frame` is the border and padding around the text, and `gaps` is the space at a slot's sides. `cell` is
 * the narrowest cell that shows a term, and `triangle` is the nextIndex triangle, and `badge` keeps a tick at the slot's edge off the text.
 */
const ROOM_EM = { frame: 0.4, gaps: 0.5, cell: 1.6, triangle: 0.75, badge: 0.8 } as const;

const widthEmOf = (text: string): number => textWidth(text, SMALL_TEXT_EM, 'mono') + ROOM_EM.frame;

/** Widens a column, so that a deleted command fits into it, alone or beside the entry that has replaced it. */
export function widthsWithStruckEntry(
  widths: CellWidths,
  command: string,
  isSideBySide: boolean,
): CellWidths {
  if (!isLongCommand(command) && !isSideBySide) return widths;
  const widen = (widthEm: number, text: string) =>
    isSideBySide
      ? 2 * Math.max(widthEm, widthEmOf(text))
      : Math.max(widthEm, widthEmOf(text) + ROOM_EM.gaps);
  return {
    value: widen(widths.value, shortestCommand(command)),
    command: widen(widths.command, shortestCommand(command)),
    entry: widen(widths.entry, isLongCommand(command) ? command : `${command} t10`),
  };
}

/** Fits a long command into `widthEm`. Returns undefined for other commands, and if the value would not be whole. */
function fitLongCommand(
  command: string,
  widthEm: number,
  rivals: readonly string[] | undefined,
): string | undefined {
  const fits = (text: string) => widthEmOf(text) <= widthEm;
  return isLongCommand(command) && fits(shortestCommand(command))
    ? shortenCommand(command, fits, rivals)
    : undefined;
}

interface StruckRow {
  readonly columns: LogColumns;
  readonly isTall: boolean;
  readonly em: number;
  /** The leader's nextIndex for this server, if it is drawn. */
  readonly next?: number | undefined;
}

/**
 * Positions the deleted entries of a row, except those in collapsed columns. `length` is the current length of the
 * server's log.
 */
export function layOutStruckOutEntries(
  strike: DeletionAnnotation,
  length: number,
  { columns, isTall, em, next }: StruckRow,
): readonly PlacedStruckOutEntry[] {
  const entries = [strike.entry, ...strike.following];
  return columns.ranges.flatMap((column): PlacedStruckOutEntry | [] => {
    const index = column.from;
    const entry = entries[index - strike.index];
    if (entry === undefined || column.to > index) return [];
    const box = indexRangePixelBounds(columns, column);
    const term = `t${entry.term}`;
    const spareEmOf = (text: string): number => box.width / em - widthEmOf(text) - ROOM_EM.gaps;
    const command = shortCommand(entry.command);
    const commandIn = (widthEm: number) =>
      fitLongCommand(command, widthEm, columns.rivals?.get(index));
    const fitting = [`${command} ${term}`, commandIn(box.width / em - ROOM_EM.gaps), term].find(
      (text) => text !== undefined && spareEmOf(text) >= 0,
    );
    const placed = { index, entry, box, text: fitting ?? `${entry.term}`, taken: 0, spared: 0 };
    if (index > length) return { ...placed, form: 'in-slot' };
    const halfEm = box.width / em / 2;
    const beside =
      [`${command} ${term}`, command].find((text) => widthEmOf(text) + ROOM_EM.badge <= halfEm) ??
      commandIn(halfEm);
    if (beside !== undefined) {
      const takenEm = Math.min(halfEm, widthEmOf(beside) + ROOM_EM.badge);
      return { ...placed, form: 'side-by-side', text: beside, taken: takenEm * em };
    }
    if (isTall) {
      const sharesSlot = index === next && spareEmOf(placed.text) >= ROOM_EM.triangle;
      return { ...placed, form: 'hanging', spared: sharesSlot ? ROOM_EM.triangle * em : 0 };
    }
    const tagEm = textWidth(term, SMALL_TEXT_EM, 'bold') + ROOM_EM.frame;
    if (tagEm + ROOM_EM.cell > box.width / em) return { ...placed, form: 'corner' };
    return { ...placed, form: 'tag', text: term, taken: tagEm * em };
  });
}
