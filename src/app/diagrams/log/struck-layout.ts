import type { InitialDisks } from '../../../core/history/placeholder-command.js';
import type { Entry, Log } from '../../../core/raft/node.js';
import type { DeletionAnnotation } from '../../../teaching/annotations/annotation-types.js';
import { shortestCommand, isLongCommand, shortenCommand } from '../../ui/shorten-command.js';
import { SMALL_TEXT_EM, textWidth } from '../../ui/text-width.js';
import { cellLabelOf } from './cell-labels.js';
import { cellWidthsFor } from './cell-layout.js';
import { indexRangePixelBounds, type LogColumns } from './log-columns.js';
import type { CellHeight } from './row-layout.js';

export interface PlacedStruckOutEntry {
  readonly index: number;
  readonly entry: Entry;
  /** Its slot, in px. */
  readonly box: { readonly left: number; readonly width: number };
  /**
   * How the deleted entry is drawn. It stays `in-slot` if no entry has replaced it. Otherwise it is `side-by-side` with the
   * new entry. If they do not both fit, the new entry is `marked`.
   */
  readonly form: 'in-slot' | 'side-by-side' | 'marked';
  readonly text: string;
  /** What the row shows of the entry. The caption gives the rest. */
  readonly shows: 'command' | 'term' | 'nothing';
  /** The part of the slot's width that the new entry gives up, in px. */
  readonly taken: number;
}

/** Widths in em: the border and padding around a text, and the space at a slot's sides. */
const ROOM_EM = { frame: 0.35, gaps: 0.25 } as const;

const widthEmOf = (text: string): number => textWidth(text, SMALL_TEXT_EM, 'mono') + ROOM_EM.frame;

export interface StruckRow extends CellHeight {
  readonly columns: LogColumns;
  readonly em: number;
  readonly disks: InitialDisks;
}

/** Returns the width in em that a live entry needs for all that it shows. */
function liveWidthEm(log: Log, index: number, row: StruckRow): number {
  const entry = log.has(index) ? log.at(index) : undefined;
  // Snapshots, numbered requests and configurations show more than a command, so they keep their whole slot.
  if (entry === undefined || entry.session || entry.configuration) return Infinity;
  const { text, term } = cellLabelOf(entry, index, row.disks);
  return text === '' || index < row.columns.commandsFrom
    ? widthEmOf(`${term}`) + ROOM_EM.gaps
    : cellWidthsFor(text, term, row).entry;
}

/** Positions the deleted entries of a row. They only get the room that the live entries in `log` do not need. */
export function layOutStruckOutEntries(
  strike: DeletionAnnotation,
  log: Log,
  row: StruckRow,
): readonly PlacedStruckOutEntry[] {
  const { columns, em, disks } = row;
  return columns.ranges.flatMap((column): PlacedStruckOutEntry | [] => {
    const index = Math.max(column.from, strike.index);
    const entry =
      index === strike.index ? strike.entry : strike.following[index - strike.index - 1];
    if (entry === undefined || index > column.to) return [];
    const box = indexRangePixelBounds(columns, column);
    const isReplaced = column.from <= log.length;
    const placed = {
      index,
      entry,
      box,
      taken: 0,
      form: isReplaced ? 'marked' : 'in-slot',
    } as const;
    if (column.from < column.to) return { ...placed, text: '…', shows: 'nothing' };

    const slotEm = box.width / em;
    const freeEm = isReplaced
      ? Math.min(slotEm / 2, slotEm - liveWidthEm(log, index, row))
      : slotEm - ROOM_EM.gaps;
    const fits = (text: string) => widthEmOf(text) <= freeEm;
    const command = index < columns.commandsFrom ? '' : cellLabelOf(entry, index, disks).text;
    const named = fitCommand(command, entry.term, fits, row.maxLines, columns.rivals?.get(index));
    const text = named ?? [command === '' ? `${entry.term}` : `t${entry.term}`].find(fits);
    const shows = named === undefined ? 'term' : 'command';
    if (!isReplaced) return { ...placed, text: text ?? `${entry.term}`, shows };
    if (text === undefined) {
      // It has the whole slot until the new entry arrives.
      const fitsSlot = (one: string) => widthEmOf(one) <= slotEm - ROOM_EM.gaps;
      const whole = fitCommand(
        command,
        entry.term,
        fitsSlot,
        row.maxLines,
        columns.rivals?.get(index),
      );
      return { ...placed, text: whole ?? `${entry.term}`, shows: 'nothing' };
    }
    return { ...placed, form: 'side-by-side', text, shows, taken: freeEm * em };
  });
}

/** Returns the longest form of a command that fits, or undefined if even its value would not be whole. */
function fitCommand(
  command: string,
  term: number,
  fits: (text: string) => boolean,
  maxLines: number,
  rivals: readonly string[] | undefined,
): string | undefined {
  if (command === '') return undefined;
  if (fits(`${command} t${term}`)) return `${command} t${term}`;
  const canShorten = isLongCommand(command) && fits(shortestCommand(command));
  const line = canShorten ? shortenCommand(command, fits, rivals) : command;
  if (!fits(line)) return undefined;
  return maxLines > 1 ? `${line}\nt${term}` : line;
}
