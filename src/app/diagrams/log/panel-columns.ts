import { max, range, sum } from 'd3';
import { NO_OP_COMMAND } from '../../../core/raft/leader.js';
import { isSameEntry, type Entry } from '../../../core/raft/log.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { DeletionAnnotation } from '../../../teaching/annotations/annotation-types.js';
import { isLongCommand, shortestCommand } from '../../ui/shorten-command.js';
import {
  cellWidthForCommands,
  cellWidthsFor,
  MEASURED_ENTRIES,
  TOLERANCE_EM,
  type CellWidths,
} from './cell-layout.js';
import { layOutFittedColumns } from './fitted-columns.js';
import {
  CELL_WIDTH_EM,
  indexRangePixelBounds,
  layOutColumns,
  placeColumns,
  type IndexRange,
  type LogColumns,
} from './log-columns.js';
import { findImportantLogIndexes } from './log-landmarks.js';
import type { CellHeight } from './row-layout.js';
import { cellCommandOf, widthsWithStruckEntry } from './struck-layout.js';
import { shownEntryOf, type InitialDisks } from '../../../core/history/placeholder-command.js';

/** What the log panel shows. */
export interface LogPanelContent {
  readonly servers: readonly RaftServer[];
  readonly initialDisks: InitialDisks;
  /** The indexes that the current event, its causes or a leader's marks point at. */
  readonly mentioned: readonly number[];
  /** The indexes of the entries under discussion, the most important first. */
  readonly discussed: readonly number[];
  readonly strikes: readonly DeletionAnnotation[];
  /** The first index of the collapsed range that the user expanded. */
  readonly opened: number | null;
}

export interface LogPanelSpace extends CellHeight {
  /** The width of a row's cells, in px. */
  readonly width: number;
  readonly em: number;
  /** True if nobody can hover over a cell to see its command. */
  readonly isPicture: boolean;
}

/** Returns the last index that needs a column. A mark or a deleted entry can lie beyond the end of every log. */
export const lastShownIndexOf = ({ servers, mentioned, strikes }: LogPanelContent): number =>
  Math.max(
    0,
    ...servers.map(({ node }) => node.log.length),
    ...mentioned,
    ...strikes.map(({ index, following }) => index + following.length),
  );

/**
 * Lays out the log panel's columns. They are equally wide, as in the paper's figures, unless a command that could be
 * visible is long, a discussed or conflicting entry needs more room, or a deleted entry stands beside its replacement.
 */
export function layOutPanelColumns(content: LogPanelContent, space: LogPanelSpace): LogColumns {
  const { servers, mentioned, strikes, opened } = content;
  const { width, em, isPicture } = space;
  const struck = strikes.map(({ index }) => index);
  const stored = findImportantLogIndexes(servers, [...mentioned, ...content.discussed, ...struck]);
  const { length, pinned } = stored;
  const landmarks = { ...stored, length: lastShownIndexOf(content) };
  const expanded = opened === null ? [] : [opened, opened + 1];
  const newest = range(Math.max(0, length - MEASURED_ENTRIES) + 1, length + 1);
  const pastEnd = range(length + 1, Math.min(landmarks.length, length + MEASURED_ENTRIES) + 1);
  const indexes = [...new Set([...expanded, ...pinned, ...newest, ...pastEnd])].toSorted(
    (a, b) => a - b,
  );
  const textsAt = (index: number) =>
    [...storedAt(content, index), ...deletedAt(strikes, index)].map((one) =>
      cellCommandOf(one, index),
    );
  const hasCommand = (index: number) => textsAt(index).some((text) => text !== '');
  const discussed = content.discussed.filter(hasCommand);
  const disputed = indexes.filter((index) => textsAt(index).length > 1);
  const hasLongCommands = indexes.some((index) => textsAt(index).some(isLongCommand));
  if (!hasLongCommands) {
    const minCellEm = isPicture ? cellWidthForCommands(servers, space) : undefined;
    const even = widenReplaced(
      layOutColumns(landmarks, width, em, opened, minCellEm),
      length,
      content,
      width,
    );
    const neededAt = (index: number) => measureColumn(content, index, space, false).entry * em;
    const widen = (wanted: readonly number[]) =>
      widenAsNeeded(even, new Map(wanted.map((index) => [index, neededAt(index)])), space);
    // A figure whose entries have only terms is recognizable only whole.
    if (textsAt(1).includes('')) return widen(discussed) ?? even;
    const conflicting = [...disputed, ...pastEnd].filter(hasCommand);
    // Logs that fit whole, but only with their terms, are not collapsed for a conflict. They read like Figure 7.
    const isOverview = even.ranges.every(
      (one) =>
        one.from === one.to &&
        (!hasCommand(one.to) || indexRangePixelBounds(even, one).width < neededAt(one.to)),
    );
    const columns = widen([...discussed, ...conflicting]) ?? (isOverview ? widen(discussed) : null);
    if (columns !== null) return columns;
  }

  const withCommands = newest.filter((index) =>
    storedAt(content, index).some(({ command }) => command !== NO_OP_COMMAND),
  );
  const featured = [
    ...expanded,
    ...disputed.slice(0, 1),
    ...withCommands.slice(-2).toReversed(),
    ...disputed,
    ...mentioned,
    ...pastEnd,
  ].filter((index) => textsAt(index).length > 0);
  function fit(isSideBySide: boolean): LogColumns {
    const measured = new Map<number, CellWidths>();
    function widthsAt(index: number): CellWidths {
      const widths = measured.get(index) ?? measureColumn(content, index, space, isSideBySide);
      measured.set(index, widths);
      return widths;
    }
    return layOutFittedColumns(
      { ...landmarks, pinned: [...pinned, ...expanded] },
      { featured, discussed, widthsAt },
      width,
      em,
    );
  }
  // Deleted entries get room beside their replacements only if every live entry stays whole.
  const widened = fit(true);
  const columns = widened.isCrowded && strikes.length > 0 ? fit(false) : widened;
  const rivals = new Map(disputed.map((index) => [index, textsAt(index)]));
  // Only long commands may take the room of the side columns, which would otherwise come and go with the text.
  const isCrowded = hasLongCommands && columns.isCrowded === true;
  return { ...columns, isCrowded, rivals, key: `${columns.key} ${JSON.stringify([...rivals])}` };
}

/**
 * Doubles each column in which an entry was replaced, if there are enough empty columns to pay for that. The other
 * columns keep their widths.
 */
function widenReplaced(
  columns: LogColumns,
  length: number,
  content: LogPanelContent,
  width: number,
): LogColumns {
  const isReplaced = ({ from, to }: IndexRange) =>
    from === to && to <= length && deletedAt(content.strikes, to).length > 0;
  const count = columns.ranges.filter(isReplaced).length;
  // One empty column stays, for the next entry.
  const lastKept = Math.max(length + 1, lastShownIndexOf(content));
  if (count === 0 || columns.ranges.filter(({ from }) => from > lastKept).length < count)
    return columns;
  return placeColumns(
    columns.ranges.slice(0, -count),
    (column) => (isReplaced(column) ? 2 : 1) * indexRangePixelBounds(columns, column).width,
    width,
  );
}

/**
 * Gives some indexes the widths in px that they need, and narrows the other columns evenly. Returns null if a cell
 * would become too narrow to press, so that older entries must be collapsed instead.
 */
function widenAsNeeded(
  columns: LogColumns,
  needed: ReadonlyMap<number, number>,
  { width, em }: LogPanelSpace,
): LogColumns | null {
  const widthOf = (column: IndexRange) => indexRangePixelBounds(columns, column).width;
  const neededBy = ({ from, to }: IndexRange) => (from === to ? needed.get(to) : undefined);
  if (width === 0 || columns.ranges.every((one) => (neededBy(one) ?? 0) <= widthOf(one)))
    return columns;
  const others = columns.ranges.filter((one) => neededBy(one) === undefined);
  const scale = (width - sum(columns.ranges, neededBy)) / sum(others, widthOf);
  if (scale < 0 || others.some((one) => scale * widthOf(one) < CELL_WIDTH_EM.min * em)) return null;
  return placeColumns(columns.ranges, (one) => neededBy(one) ?? scale * widthOf(one), width);
}

/** Returns the different entries that the logs have at an index. */
function storedAt({ servers, initialDisks }: LogPanelContent, index: number): readonly Entry[] {
  const entries = servers.flatMap(({ node: { log } }) =>
    log.has(index) ? [shownEntryOf(log.at(index), index, initialDisks)] : [],
  );
  return entries.filter((entry, i) => entries.findIndex((one) => isSameEntry(one, entry)) === i);
}

const deletedAt = (strikes: readonly DeletionAnnotation[], index: number): readonly Entry[] =>
  strikes.flatMap((strike) =>
    index === strike.index ? strike.entry : (strike.following[index - strike.index - 1] ?? []),
  );

function measureColumn(
  content: LogPanelContent,
  index: number,
  height: CellHeight,
  isSideBySide: boolean,
): CellWidths {
  const entries = storedAt(content, index);
  const widest = widestOf(
    entries.map((one) => cellWidthsFor(cellCommandOf(one, index), one.term, height)),
  );
  // Rival entries need their terms, which decide between them. With equal values, they also need their keys.
  const values = new Set(entries.map((one) => shortestCommand(cellCommandOf(one, index))));
  const stored = {
    ...widest,
    ...(entries.length > 1 && { command: widest.entry }),
    ...(values.size < entries.length && { value: widest.command }),
  };
  if (entries.length > 0 && !isSideBySide) return widestOf([stored]);
  const withDeleted = deletedAt(content.strikes, index).map((entry) =>
    widthsWithStruckEntry(stored, cellCommandOf(entry, index), entries.length > 0),
  );
  return widestOf([stored, ...withDeleted]);
}

function widestOf(all: readonly CellWidths[]): CellWidths {
  const widest = (detail: keyof CellWidths) => (max(all, (one) => one[detail]) ?? 0) + TOLERANCE_EM;
  return { value: widest('value'), command: widest('command'), entry: widest('entry') };
}
