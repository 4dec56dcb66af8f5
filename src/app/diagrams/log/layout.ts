import type { CSSProperties } from 'react';
import type { Server } from '../../../core/server/server.js';
import { firstWhere } from '../../../core/util/binary-search.js';
import type { Size } from '../../ui/use-size.js';

/** The layout of the log. All lengths are in px. */
export interface Layout {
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

export interface Contents {
  readonly nodes: number;
  /** Length of the longest log, and the number of its newest entries that must be visible. */
  readonly entries: number;
  readonly wanted: number;
  /** True to leave out the marks for the leader's knowledge, for beginners. */
  readonly isPlain?: boolean;
  /** True if a note can stand after the last entry. */
  readonly hasNote?: boolean;
  /** True if the members change. Names then have a second line, and the steps of a change stand below the logs. */
  readonly hasMembers?: boolean;
}

/* All of these are in em. */

/** Height of the indexes above the rows and of the legend below them, and the gap between rows. */
const HEAD = 2;
const KEY = 2;
const AIR = 0.15;
/** Size of a scroll bar, below and beside the rows. */
const BAR = 0.8;
/** Maximum height of a row and of a cell. */
const HIGHEST = 5.3;
const HIGHEST_CELL = 2.8;
/** Maximum height of a row without marks. */
const HIGHEST_PLAIN = 4.2;

/** From the most to the least detailed. The first level whose rows are at least `row` high is used. */
const STAGES = [
  { row: 4, marks: 1.25, rule: 0.65, key: true, rest: 6 },
  { row: 3.3, marks: 1.1, rule: 0.55, key: true, rest: 0 },
  { row: 3.2, marks: 1.1, rule: 0.55, key: false, rest: 0 },
  { row: 2.6, marks: 0.95, rule: 0.4, key: false, rest: 0 },
  { row: 2.35, marks: 0, rule: 0.55, key: false, rest: 0 },
  { row: 1.75, marks: 0, rule: 0, key: false, rest: 0 },
] as const;

/** Where the members change, the steps of a change matter more than the marks. */
const WITH_STEPS = [
  { row: 3.3, marks: 1.1, rule: 0.55, key: true, rest: 9.5 },
  { row: 2.35, marks: 0, rule: 0.55, key: true, rest: 9.5 },
  ...STAGES,
] as const;

/** Height of the questions below the logs: one, two, or two with scenarios. */
export const BELOW = { 1: 4, 2: 8, 3: 14.6 } as const;

/** Minimum height of a row if there is more than one question below. */
const COMFORTABLE = 3;

/** The number of questions that fit below the logs. `height` is the height of the whole panel. */
export function roomBelow(height: number, nodes: number): keyof typeof BELOW {
  const left = height - HEAD - KEY - BAR - nodes * COMFORTABLE;
  return left >= BELOW[3] ? 3 : left >= BELOW[2] ? 2 : 1;
}

/** From this width on, names have more space. */
const WIDE = 32;
/**
 * Width of a column with a command, of one without padding if there would be too few, and of one with only the term,
 * as in Figure 7.
 */
const COLUMN = { wide: 6.2, narrow: 4.5, least: 1.4 };
const FEW = 4;
/** Minimum width of a note after the last entry. */
export const NOTE = COLUMN.narrow;

/** Lays out the log in a box, in px. Heights depend only on the box, the text size and the number of nodes. */
export function layOut({ width, height }: Size, textSize: number, contents: Contents): Layout {
  const px = (sizes: number) => sizes * textSize;
  const [w, h] = [width / textSize, height / textSize];
  const { nodes, hasMembers = false } = contents;
  const roomFor = ({ key, rest }: (typeof WITH_STEPS)[number]) =>
    h - HEAD - BAR - (key ? KEY : 0) - rest;
  const last = STAGES.at(-1) as (typeof STAGES)[number];
  const stage =
    (hasMembers ? WITH_STEPS : STAGES).find((one) => roomFor(one) >= nodes * one.row) ?? last;
  const { rule, key } = stage;
  const marks = contents.isPlain ? 0 : stage.marks;
  const row = Math.max(
    stage.row,
    Math.min(contents.isPlain ? HIGHEST_PLAIN : HIGHEST, roomFor(stage) / nodes),
  );
  const rest = stage.rest > 0 ? h - HEAD - BAR - KEY - nodes * row : 0;

  const isWide = w >= WIDE;
  const name = isWide || hasMembers ? 5.5 : 4.7;
  const ends = w >= 26 ? 4.7 : 2.9;
  const scrolls = roomFor(stage) < nodes * row;
  const room = Math.max(0, w - name - ends - (scrolls ? BAR : 0));
  const columns = columnsIn(room, contents);
  return {
    name: px(name),
    ends: px(ends),
    column: px(room / columns),
    columns,
    height: px(HEAD + nodes * row + BAR),
    row: px(row),
    marks: px(marks),
    cell: px(Math.min(HIGHEST_CELL, row - marks - rule - AIR)),
    rule: px(rule),
    key,
    rest: px(rest),
  };
}

/**
 * As many columns as are legible, counted from the newest. If more than that must be visible, the whole log is shown
 * in narrow columns, if it fits. Showing almost all of it would lose both the overview and the commands.
 */
function columnsIn(room: number, { entries, wanted, hasNote }: Contents): number {
  const roomFor = (width: number) => Math.floor(room / width);
  const few = Math.min(FEW, roomFor(COLUMN.narrow));
  const readable = Math.max(1, few, roomFor(COLUMN.wide));
  const all = hasNote ? Math.ceil((entries * room) / Math.max(1, room - NOTE)) : entries + 1;
  return wanted > readable && all * COLUMN.least <= room ? Math.max(readable, all) : readable;
}

/**
 * In px: to the newest entry, or back until the entries that the headline mentions are visible, at least the last of
 * them.
 */
export function leftFor(
  told: { readonly from: number; readonly to: number } | null,
  all: number,
  { column, columns }: Pick<Layout, 'column' | 'columns'>,
): number {
  const newest = Math.max(0, all - columns);
  return (
    column *
    (told === null ? newest : Math.min(newest, Math.max(told.from, told.to - columns + 1) - 1))
  );
}

/**
 * Length of the longest log, and the part at its end that must be visible: everything from the first index at which
 * another log differs.
 */
export function lengthsOf(servers: readonly Server[]): Omit<Contents, 'nodes'> {
  const logs = servers.map(({ node }) => node.log);
  const longest = logs.reduce((a, b) => (b.length > a.length ? b : a));
  const wanted = logs.map((log) => {
    // By the Log Matching Property, everything after a difference differs, too.
    const parts = firstWhere(
      Math.max(log.start, longest.start) + 1,
      log.length + 1,
      (i) => log.at(i).term !== longest.at(i).term,
    );
    return parts > log.length ? 0 : longest.length + 1 - parts;
  });
  return { entries: longest.length, wanted: Math.max(...wanted) };
}

export function inStyle({ name, ends, height, row, marks, cell, rule }: Layout): CSSProperties {
  const lengths = { name, ends, height, row, marks, cell, rule };
  return Object.fromEntries(
    Object.entries(lengths).map(([length, px]) => [`--${length}`, `${px}px`]),
  );
}
