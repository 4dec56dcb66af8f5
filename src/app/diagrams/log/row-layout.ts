import type { CSSProperties } from 'react';

/** What the height of a row leaves room for. */
export interface CellHeight {
  /** True if a cell has ample room for two lines of text, and the gap under the cells has room for one line. */
  readonly isTall: boolean;
  /** The number of densely packed lines that fit into a cell. */
  readonly maxLines: number;
}

/** The heights of a log's row, in px. */
export interface RowLayout extends CellHeight {
  readonly row: number;
  readonly cell: number;
}

/* Row heights in em. Below `min`, the text would not fit, so the rows scroll instead. */
const ROW_EM = { min: 1.1, tall: 3.3, max: 5.2 } as const;
const CELL_EM = { twoLines: 2.1, max: 2.9 } as const;
/** The cell heights from which one, two and three dense lines fit. */
const DENSE_LINES_EM = [0, 1.7, 2.85];
/** The gap of a tall row in em, and the largest share of a short row that its cell takes. */
const [TEXT_GAP_EM, CELL_SHARE] = [1.2, 0.78];

/** Even the lowest rows do not touch. */
const MIN_GAP_EM = 0.15;

const denseLinesIn = (cellEm: number): number =>
  DENSE_LINES_EM.filter((needed) => needed <= cellEm).length;

/**
 * Divides `height` px among the servers' rows. The result never depends on the logs or annotations, so rows do not
 * shift.
 */
export function layOutRows(height: number, em: number, servers: number): RowLayout {
  const row = Math.max(ROW_EM.min, Math.min(ROW_EM.max, height / em / servers));
  const isTall = row >= ROW_EM.tall;
  const cell = isTall
    ? Math.min(CELL_EM.max, row - TEXT_GAP_EM)
    : Math.min(CELL_EM.twoLines, Math.max(1, row * CELL_SHARE), row - MIN_GAP_EM);
  return { row: row * em, cell: cell * em, isTall, maxLines: denseLinesIn(cell) };
}

/** The rows of the log panel, and what the gaps under their cells can hold. */
export interface LogRowsLayout extends RowLayout {
  /** The height that is kept free under the last row, for the names of its marks, in px. */
  readonly foot: number;
  readonly namesMarks: boolean;
  /** True if a deleted entry can hang under its replacement. */
  readonly canHang: boolean;
}

/** In em: the lowest row whose marks have names, and the reach of these below the last row. */
const MARKS_EM = { row: 2.2, foot: 0.35 } as const;

/** Lays out the log panel's rows. Marks do not move a row, but its cells may become lower to make room for their names. */
export function layOutLogRows(
  height: number,
  em: number,
  servers: number,
  hasMarks: boolean,
): LogRowsLayout {
  const namesMarks = height / em >= MARKS_EM.row * servers + MARKS_EM.foot;
  const foot = namesMarks ? MARKS_EM.foot * em : 0;
  const rows = layOutRows(height - foot, em, servers);
  const cell =
    hasMarks && namesMarks ? Math.min(rows.cell, rows.row - TEXT_GAP_EM * em) : rows.cell;
  const canHang = rows.isTall && !hasMarks;
  return { ...rows, cell, maxLines: denseLinesIn(cell / em), foot, namesMarks, canHang };
}

export const rowCssVariables = ({ row, cell }: RowLayout): CSSProperties => ({
  '--row': `${row}px`,
  '--cell': `${cell}px`,
});
