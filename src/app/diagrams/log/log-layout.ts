import type { CSSProperties } from 'react';
import type { Server } from '../../../core/server/server.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { Size } from '../../ui/use-element-size.js';

/** The layout of the log. All lengths are in px. */
export interface LogLayout {
  /** Width of the fixed part beside the columns: a node's name, and its number of committed entries. */
  readonly name: number;
  readonly ends: number;
  /** Width and number of the visible columns. */
  readonly column: number;
  readonly columns: number;
  /** Height of the logs with the indexes above them, and height of a row. */
  readonly height: number;
  readonly row: number;
  /**
   * Heights within a row, from top to bottom: the marks for the leader's knowledge, the cells, and the commit line.
   * 0 for a part without space.
   */
  readonly marks: number;
  readonly cell: number;
  readonly rule: number;
  /** True if the legend fits below the rows. */
  readonly key: boolean;
  /** Remaining height below that; 0 if it is too small to use. */
  readonly rest: number;
}

export interface LogLayoutInput {
  readonly nodes: number;
  /** Length of the longest log, and the number of its newest entries that must be visible. */
  readonly entries: number;
  readonly minVisible: number;
  /** True to leave out the marks for the leader's knowledge, for beginners. */
  readonly isPlain?: boolean;
  /** True if a note can stand after the last entry. */
  readonly hasNote?: boolean;
  /** True if the members change. Names then have a second line, and the steps of a change stand below the logs. */
  readonly hasMembers?: boolean;
}

/* All of these are in em. */

/** Height of the indexes above the rows and of the legend below them, and the gap between rows. */
const HEADER_EM = 2;
const LEGEND_EM = 2;
const ROW_GAP_EM = 0.15;
/** Size of a scroll bar, below and beside the rows. */
const SCROLLBAR_EM = 0.8;
/** Maximum height of a row and of a cell. */
const MAX_ROW_EM = 5.3;
const MAX_CELL_EM = 2.8;
/** Maximum height of a row without marks. */
const MAX_PLAIN_ROW_EM = 4.2;

/** From the most to the least detailed. The first level whose rows are at least `row` high is used. */
const DETAIL_LEVELS = [
  { row: 4, marks: 1.25, rule: 0.65, key: true, rest: 6 },
  { row: 3.3, marks: 1.1, rule: 0.55, key: true, rest: 0 },
  { row: 3.2, marks: 1.1, rule: 0.55, key: false, rest: 0 },
  { row: 2.6, marks: 0.95, rule: 0.4, key: false, rest: 0 },
  { row: 2.35, marks: 0, rule: 0.55, key: false, rest: 0 },
  { row: 1.75, marks: 0, rule: 0, key: false, rest: 0 },
] as const;

/** Where the members change, the steps of a change matter more than the marks. */
const MEMBERSHIP_DETAIL_LEVELS = [
  { row: 3.3, marks: 1.1, rule: 0.55, key: true, rest: 9.5 },
  { row: 2.35, marks: 0, rule: 0.55, key: true, rest: 9.5 },
  ...DETAIL_LEVELS,
] as const;

/** Height of the questions below the logs: one, two, or two with scenarios. */
export const INVITATION_HEIGHTS_EM = { 1: 4, 2: 8, 3: 14.6 } as const;

/** Minimum height of a row if there is more than one question below. */
const COMFORTABLE_ROW_EM = 3;

/** The number of questions that fit below the logs. `height` is the height of the whole panel. */
export function countQuestionsFittingBelow(
  height: number,
  nodes: number,
): keyof typeof INVITATION_HEIGHTS_EM {
  const remaining = height - HEADER_EM - LEGEND_EM - SCROLLBAR_EM - nodes * COMFORTABLE_ROW_EM;
  return remaining >= INVITATION_HEIGHTS_EM[3] ? 3 : remaining >= INVITATION_HEIGHTS_EM[2] ? 2 : 1;
}

/** From this width on, names have more space. */
const WIDE_LAYOUT_EM = 32;
/**
 * Width of a column with a command, of one without padding if there would be too few, and of one with only the term,
 * as in Figure 7.
 */
const COLUMN_WIDTHS_EM = { wide: 6.2, narrow: 4.5, min: 1.4 };
const MIN_COLUMNS = 4;
/** Minimum width of a note after the last entry. */
export const LEADER_NOTE_WIDTH_EM = COLUMN_WIDTHS_EM.narrow;

/** Lays out the log in a box, in px. Heights depend only on the box, the text size and the number of nodes. */
export function layOutLog(
  { width, height }: Size,
  textSize: number,
  contents: LogLayoutInput,
): LogLayout {
  const px = (em: number) => em * textSize;
  const [w, h] = [width / textSize, height / textSize];
  const { nodes, hasMembers = false } = contents;
  const heightForRows = ({ key, rest }: (typeof MEMBERSHIP_DETAIL_LEVELS)[number]) =>
    h - HEADER_EM - SCROLLBAR_EM - (key ? LEGEND_EM : 0) - rest;
  const plainest = DETAIL_LEVELS.at(-1) as (typeof DETAIL_LEVELS)[number];
  const level =
    (hasMembers ? MEMBERSHIP_DETAIL_LEVELS : DETAIL_LEVELS).find(
      (candidate) => heightForRows(candidate) >= nodes * candidate.row,
    ) ?? plainest;
  const { rule, key } = level;
  const marks = contents.isPlain ? 0 : level.marks;
  const row = Math.max(
    level.row,
    Math.min(contents.isPlain ? MAX_PLAIN_ROW_EM : MAX_ROW_EM, heightForRows(level) / nodes),
  );
  const rest = level.rest > 0 ? h - HEADER_EM - SCROLLBAR_EM - LEGEND_EM - nodes * row : 0;

  const isWide = w >= WIDE_LAYOUT_EM;
  const name = isWide || hasMembers ? 5.5 : 4.7;
  const ends = w >= 26 ? 4.7 : 2.9;
  const scrolls = heightForRows(level) < nodes * row;
  const room = Math.max(0, w - name - ends - (scrolls ? SCROLLBAR_EM : 0));
  const columns = countVisibleColumns(room, contents);
  return {
    name: px(name),
    ends: px(ends),
    column: px(room / columns),
    columns,
    height: px(HEADER_EM + nodes * row + SCROLLBAR_EM),
    row: px(row),
    marks: px(marks),
    cell: px(Math.min(MAX_CELL_EM, row - marks - rule - ROW_GAP_EM)),
    rule: px(rule),
    key,
    rest: px(rest),
  };
}

/**
 * As many columns as are legible, counted from the newest. If more than that must be visible, the whole log is shown
 * in narrow columns, if it fits. Showing almost all of it would lose both the overview and the commands.
 */
function countVisibleColumns(
  room: number,
  { entries, minVisible, hasNote }: LogLayoutInput,
): number {
  const countFitting = (width: number) => Math.floor(room / width);
  const narrowCount = Math.min(MIN_COLUMNS, countFitting(COLUMN_WIDTHS_EM.narrow));
  const readable = Math.max(1, narrowCount, countFitting(COLUMN_WIDTHS_EM.wide));
  const totalColumns = hasNote
    ? Math.ceil((entries * room) / Math.max(1, room - LEADER_NOTE_WIDTH_EM))
    : entries + 1;
  return minVisible > readable && totalColumns * COLUMN_WIDTHS_EM.min <= room
    ? Math.max(readable, totalColumns)
    : readable;
}

/**
 * In px: to the newest entry, or back until the entries that the headline mentions are visible, at least the last of
 * them.
 */
export function logScrollLeftFor(
  mentioned: { readonly from: number; readonly to: number } | null,
  totalColumns: number,
  { column, columns }: Pick<LogLayout, 'column' | 'columns'>,
): number {
  const newest = Math.max(0, totalColumns - columns);
  return (
    column *
    (mentioned === null
      ? newest
      : Math.min(newest, Math.max(mentioned.from, mentioned.to - columns + 1) - 1))
  );
}

/**
 * Length of the longest log, and the part at its end that must be visible: everything from the first index at which
 * another log differs.
 */
export function measureLogs(servers: readonly Server[]): Omit<LogLayoutInput, 'nodes'> {
  const logs = servers.map(({ node }) => node.log);
  const longest = logs.reduce((a, b) => (b.length > a.length ? b : a));
  const wanted = logs.map((log) => {
    // By the Log Matching Property, everything after a difference differs, too.
    const firstConflict = binarySearch(
      Math.max(log.start, longest.start) + 1,
      log.length + 1,
      (i) => log.at(i).term !== longest.at(i).term,
    );
    return firstConflict > log.length ? 0 : longest.length + 1 - firstConflict;
  });
  return { entries: longest.length, minVisible: Math.max(...wanted) };
}

export function logLayoutCssVariables({
  name,
  ends,
  height,
  row,
  marks,
  cell,
  rule,
}: LogLayout): CSSProperties {
  const lengths = { name, ends, height, row, marks, cell, rule };
  return Object.fromEntries(
    Object.entries(lengths).map(([length, px]) => [`--${length}`, `${px}px`]),
  );
}
