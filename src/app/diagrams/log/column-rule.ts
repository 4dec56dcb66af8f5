/*
 * The rule for the columns of the logs. The first of these layouts that fits is used:
 *
 * 1. Every entry shows its command.
 * 2. The newest entries show their commands, and older ones their terms. To make room for two commands, the committed
 *    beginning that the running servers share may be folded.
 * 3. Other entries are folded too, except the pinned ones.
 *
 * Only the last layout depends on what the text is about. In each, the entries before typed logs are folded.
 */
import { pairs, range, sort, sum } from 'd3';
import { binarySearch } from '../../../core/util/binary-search.js';
import { CELL_WIDTH_EM, type CellWidths } from './cell-layout.js';
import { placeColumns, singleIndex, type IndexRange, type LogColumns } from './log-columns.js';
import type { LogLandmarks } from './log-landmarks.js';
import type { CellHeight } from './row-layout.js';

export interface ColumnNeeds extends LogLandmarks {
  /** The last index that needs a column. It exceeds `length` if entries were just deleted. */
  readonly slots: number;
  /** The indexes that the user has unfolded. */
  readonly opened: readonly number[];
  /** Returns the widths that the commands at an index need. It is null if the cells show terms alone. */
  readonly widthsAt: ((index: number) => CellWidths) | null;
}

/** One way to show the logs. */
export interface ColumnChoice {
  /** The entries up to this index are folded, except those in `unfolded`. */
  readonly foldEnd: number;
  readonly unfolded: readonly number[];
  readonly commandsFrom: number;
  readonly detail: keyof CellWidths;
}

export interface LogPanelSpace extends CellHeight {
  /** The width of a row's cells, in px. */
  readonly width: number;
  readonly em: number;
  /** True if the columns leave room after the last entry, as far as they can. */
  readonly leavesRoom?: boolean;
}

const NEWEST_COMMANDS = 2;
/** Up to this many commands are all shown if they fit without their terms, which the colours still give. */
export const SHORT_LOG_LENGTH = 6;
/** The paper's Figure 7 has 12 columns. Up to this count, columns may be narrower than a touch target. */
const FIGURE_COLUMNS = 12;
/** A row of short logs is divided into at least and at most this many columns. */
const FULL_COLUMNS = { min: 3, max: 7 } as const;
/** In em: a digit, a snapshot, a fold without the digits of its heading, and the most padding around a command. */
const ROOM_EM = { digit: 0.53, snapshot: 3.5, fold: 1.75, padding: 0.8 } as const;
/** Beside commands, a term's column grows to this share of their width. */
const TERM_SHARE = 0.45;
/**
 * If a row must leave room, this share stays free, as long as the columns keep the given average width in em. No column
 * then grows beyond `maxEm`.
 */
const FREE_ROOM = { share: 0.3, termEm: 2.6, oneLineEm: 5.1, twoLinesEm: 4.3, maxEm: 7.5 } as const;
const GROWTH_STEPS = 1000;

/** Applies the rule. Its cost depends on the room, not on the length of the logs. */
export function chooseColumns(needs: ColumnNeeds, roomEm: number): ColumnChoice {
  const { slots, shared, earlier, opened, pinned } = needs;
  const allPinned = [...pinned, ...opened];
  return (
    chooseWholeColumns(needs, roomEm) ??
    chooseFold(needs, roomEm, Math.max(shared, earlier), opened) ??
    chooseFold(needs, roomEm, slots, allPinned) ?? {
      foldEnd: slots,
      unfolded: allPinned,
      commandsFrom: Infinity,
      detail: 'entry',
    }
  );
}

/** Returns the layout in which all entries are shown alike and none is folded, if it fits. */
export function chooseWholeColumns(needs: ColumnNeeds, roomEm: number): ColumnChoice | undefined {
  const commandsFrom = needs.widthsAt === null ? Infinity : 1;
  const isShort = needs.length - Math.max(needs.compacted, needs.earlier) <= SHORT_LOG_LENGTH;
  return (isShort ? (['entry', 'command'] as const) : (['entry'] as const))
    .map((detail) => ({
      foldEnd: needs.earlier,
      unfolded: needs.earlier > 0 ? needs.opened : [],
      commandsFrom,
      detail,
    }))
    .find((choice) => fits(choice, needs, roomEm));
}

/** Folds as little as the newest commands need, up to the index `limit`. Other commands get the rest of the room. */
function chooseFold(
  needs: ColumnNeeds,
  roomEm: number,
  limit: number,
  unfolded: readonly number[],
): ColumnChoice | undefined {
  const { length, compacted, widthsAt } = needs;
  const isFitting = (choice: ColumnChoice) => fits(choice, needs, roomEm);
  const mostCommands = widthsAt === null ? 0 : Math.min(NEWEST_COMMANDS, length - compacted);
  const mostFolded = [...range(length - mostCommands + 1, length + 1), Infinity]
    .flatMap((commandsFrom) =>
      (['entry', 'command', 'value'] as const).map((detail) => ({
        foldEnd: Math.min(limit, commandsFrom - 1),
        unfolded,
        commandsFrom,
        detail,
      })),
    )
    .find(isFitting);
  if (mostFolded === undefined) return undefined;
  const foldEnd = binarySearch(
    Math.min(needs.earlier, mostFolded.foldEnd),
    mostFolded.foldEnd,
    (end) => isFitting({ ...mostFolded, foldEnd: end }),
  );
  const choice = { ...mostFolded, foldEnd };
  if (choice.commandsFrom === Infinity) return choice;
  const commandsFrom = binarySearch(foldEnd + 1, choice.commandsFrom, (from) =>
    isFitting({ ...choice, commandsFrom: from }),
  );
  return { ...choice, commandsFrom };
}

function fits(choice: ColumnChoice, needs: ColumnNeeds, roomEm: number): boolean {
  const singles = needs.slots - Math.max(choice.foldEnd, needs.compacted);
  if (singles * CELL_WIDTH_EM.figure > roomEm) return false;
  const ranges = rangesOf(choice, needs);
  return sum(ranges, (column) => leastWidthEm(column, ranges.length, choice, needs)) <= roomEm;
}

function rangesOf({ foldEnd, unfolded }: ColumnChoice, needs: ColumnNeeds): readonly IndexRange[] {
  const { compacted, slots, snapshotEnds } = needs;
  const edges = [
    ...snapshotEnds,
    ...unfolded.flatMap((index) => [index - 1, index]),
    ...range(Math.max(foldEnd, compacted), slots),
  ].filter((edge) => compacted < edge && edge < slots);
  return pairs(sort(new Set([0, compacted, slots, ...edges])), (before, to) => ({
    from: before + 1,
    to,
  }));
}

function leastWidthEm(
  { from, to }: IndexRange,
  columnCount: number,
  { commandsFrom, detail }: ColumnChoice,
  { compacted, slots, highestTerm, widthsAt }: ColumnNeeds,
): number {
  const isFigure = commandsFrom === Infinity && columnCount <= FIGURE_COLUMNS;
  const termEm = Math.max(
    isFigure ? CELL_WIDTH_EM.figure : CELL_WIDTH_EM.min,
    (`${highestTerm}`.length + 1) * ROOM_EM.digit,
  );
  if (to <= compacted) return Math.min(ROOM_EM.snapshot, to * termEm);
  if (from < to)
    return Math.min(ROOM_EM.fold + `${slots}`.length * ROOM_EM.digit, (to - from + 1) * termEm);
  return Math.max(termEm, widthsAt !== null && to >= commandsFrom ? widthsAt(to)[detail] : 0);
}

/**
 * Gives the chosen columns their widths within `width` px. The narrowest columns grow first, so they are equally wide
 * if there is room. The rest becomes empty columns.
 */
export function sizeColumns(
  choice: ColumnChoice,
  needs: ColumnNeeds,
  { width, em, maxLines, leavesRoom = false }: LogPanelSpace,
): LogColumns {
  const { commandsFrom } = choice;
  const roomEm = Math.max(1, width / em);
  const ranges = rangesOf(choice, needs);
  const count = leavesRoom
    ? Math.ceil(roomEm / FREE_ROOM.maxEm)
    : Math.min(FULL_COLUMNS.max, Math.ceil(roomEm / CELL_WIDTH_EM.max));
  const fullEm = roomEm / Math.max(FULL_COLUMNS.min, count);
  const commandEm = maxLines > 1 ? FREE_ROOM.twoLinesEm : FREE_ROOM.oneLineEm;
  const averageEm = commandsFrom === Infinity ? FREE_ROOM.termEm : commandEm;
  const spareEm = Math.min(FREE_ROOM.share * roomEm, roomEm - ranges.length * averageEm);
  const freeEm = leavesRoom ? Math.max(0, spareEm) : 0;
  function widthEm(column: IndexRange, step: number): number {
    const growth = step / GROWTH_STEPS;
    const leastEm = leastWidthEm(column, ranges.length, choice, needs);
    if (column.from < column.to) return Math.max(leastEm, 2 * growth * fullEm);
    if (column.to < commandsFrom && commandsFrom < Infinity)
      return Math.max(leastEm, TERM_SHARE * growth * fullEm);
    return Math.max(leastEm + (leastEm > fullEm ? growth * ROOM_EM.padding : 0), growth * fullEm);
  }
  const totalEm = (step: number) => sum(ranges, (column) => widthEm(column, step));
  const step = binarySearch(1, GROWTH_STEPS + 1, (one) => totalEm(one) > roomEm - freeEm) - 1;
  const restEm = roomEm - totalEm(step);
  const empty = range(Math.max(Math.round(restEm / fullEm), freeEm > 0 && restEm > 0 ? 1 : 0)).map(
    (i) => singleIndex(needs.slots + 1 + i),
  );
  return placeColumns(
    [...ranges, ...empty],
    (column) => (column.from > needs.slots ? restEm / empty.length : widthEm(column, step)),
    width,
    commandsFrom,
  );
}
