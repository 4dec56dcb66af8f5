import {
  isUnnamedEntry,
  shownEntryOf,
  type InitialDisks,
} from '../../../core/history/placeholder-command.js';
import type { Entry, Log } from '../../../core/raft/node.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type { DeletionAnnotation } from '../../../teaching/annotations/annotation-types.js';
import { shortestCommand, isLongCommand, shortenCommand } from '../../ui/shorten-command.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { cellWidthsFor, TOLERANCE_EM, type CellWidths } from './cell-layout.js';
import { indexRangePixelBounds, type LogColumns } from './log-columns.js';
import type { CellHeight } from './row-layout.js';

export interface PlacedStruckOutEntry {
  readonly index: number;
  readonly entry: Entry;
  /** Its slot, in px. */
  readonly box: { readonly left: number; readonly width: number };
  /**
   * How the deleted entry is drawn. It stays `in-slot` if no entry has replaced it. Otherwise it is `side-by-side` with the
   * new entry, or `hanging` under it. If neither fits, it fades out and is `listed` under the logs.
   */
  readonly form: 'in-slot' | 'hanging' | 'side-by-side' | 'listed';
  readonly text: string;
  /** The part of the slot's width that the new entry gives up, in px. */
  readonly taken: number;
}

/**
 * Widths in em. `frame` is the border and padding around the text, and `gaps` is the space at a slot's sides.
 * `badge` keeps a tick at the slot's edge off the text.
 */
const ROOM_EM = { frame: 0.4, gaps: 0.5, badge: 0.8 } as const;

const widthEmOf = (text: string): number => textWidth(text, SMALL_TEXT_EM, 'mono') + ROOM_EM.frame;

/** Widens a column, so that a deleted command fits into it, alone or beside the entry that has replaced it. */
export function widthsWithStruckEntry(
  widths: CellWidths,
  command: string,
  isSideBySide: boolean,
): CellWidths {
  const widen = (widthEm: number, text: string) =>
    isSideBySide
      ? 2 * Math.max(widthEm, widthEmOf(text))
      : Math.max(widthEm, widthEmOf(text) + ROOM_EM.gaps);
  const shortest = isLongCommand(command) || isSideBySide ? shortestCommand(command) : command;
  return {
    value: widen(widths.value, shortest),
    command: widen(widths.command, shortest),
    entry: widen(
      widths.entry,
      isLongCommand(command) || !isSideBySide ? command : `${command} t10`,
    ),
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

export const shownStrikeOf = (
  strike: DeletionAnnotation,
  disks: InitialDisks,
): DeletionAnnotation => ({
  ...strike,
  entry: shownEntryOf(strike.entry, strike.index, disks),
  following: strike.following.map((entry, i) => shownEntryOf(entry, strike.index + 1 + i, disks)),
});

/** Returns the command in a shown entry's cell. An entry that was specified only by its term has none. */
export const cellCommandOf = (entry: Entry, index: number): string =>
  isUnnamedEntry(entry, index) ? '' : shortCommand(entry.command);

/** Returns the width in em that a live entry needs for all its text. */
function liveWidthEm(log: Log, index: number, height: CellHeight): number {
  const entry = log.has(index) ? log.at(index) : undefined;
  // Snapshots, numbered requests and configurations show more than a command, so they keep their whole slot.
  if (entry === undefined || entry.session || entry.configuration) return Infinity;
  return cellWidthsFor(shortCommand(entry.command), entry.term, height).entry + TOLERANCE_EM;
}

interface StruckRow extends CellHeight {
  readonly columns: LogColumns;
  readonly em: number;
  /** True if the gap under the row is high enough and free of marks. */
  readonly canHang: boolean;
}

/**
 * Positions the deleted entries of a row, except those in collapsed columns. They only get the room that the
 * live entries in `log` do not need.
 */
export function layOutStruckOutEntries(
  strike: DeletionAnnotation,
  log: Log,
  { columns, isTall, maxLines, em, canHang }: StruckRow,
): readonly PlacedStruckOutEntry[] {
  const entries = [strike.entry, ...strike.following];
  return columns.ranges.flatMap((column): PlacedStruckOutEntry | [] => {
    const index = column.from;
    const entry = entries[index - strike.index];
    if (entry === undefined || column.to > index) return [];
    const box = indexRangePixelBounds(columns, column);
    const term = `t${entry.term}`;
    const spareEmOf = (text: string): number => box.width / em - widthEmOf(text) - ROOM_EM.gaps;
    const command = cellCommandOf(entry, index) || term;
    const whole = command === term ? term : `${command} ${term}`;
    const commandIn = (widthEm: number) =>
      fitLongCommand(command, widthEm, columns.rivals?.get(index));
    const fitting = [whole, command, commandIn(box.width / em - ROOM_EM.gaps), term].find(
      (text) => text !== undefined && spareEmOf(text) >= 0,
    );
    const placed = { index, entry, box, text: fitting ?? `${entry.term}`, taken: 0 };
    if (index > log.length) return { ...placed, form: 'in-slot' };
    const slotEm = box.width / em;
    const freeEm = Math.min(slotEm / 2, slotEm - liveWidthEm(log, index, { isTall, maxLines }));
    const beside =
      [whole, command].find((text) => widthEmOf(text) + ROOM_EM.badge <= freeEm) ??
      commandIn(freeEm);
    if (beside !== undefined) {
      const takenEm = Math.min(freeEm, widthEmOf(beside) + ROOM_EM.badge);
      return { ...placed, form: 'side-by-side', text: beside, taken: takenEm * em };
    }
    // The list under the logs has room for a command that the slot has not.
    const keepsCommand = command === term || (fitting !== undefined && fitting !== term);
    return { ...placed, form: canHang && keepsCommand ? 'hanging' : 'listed' };
  });
}
