import type { CSSProperties } from 'react';

/** What the height of a row leaves room for. */
export interface CellHeight {
  /** The number of densely packed lines that fit into a cell. */
  readonly maxLines: number;
}

/** The heights of a log's row, in px. */
export interface RowLayout extends CellHeight {
  readonly row: number;
  readonly cell: number;
  /** True if the gap under the cells has room for a line of text, such as the name of a mark. */
  readonly isTall: boolean;
}

/* Row heights in em. Below `min`, the text would not fit, so the rows scroll instead. */
const ROW_EM = { min: 1.1, twoLines: 2.18, tall: 3.05, max: 5.2 } as const;
const CELL_EM = { twoLines: 1.95, threeLines: 2.85, max: 2.9 } as const;
/** In em: the gaps that hold nothing, a mark and its name, and how far that name reaches below the last row. */
const GAP_EM = { min: 0.15, mark: 0.55, text: 1.2, foot: 0.35 } as const;
/** The share of a row that a cell with one line takes. */
const CELL_SHARE = 0.78;

/**
 * Divides `height` px among the servers' rows. The result never depends on the logs or annotations, so rows do not
 * shift.
 */
export function layOutRows(height: number, em: number, servers: number): RowLayout {
  const isTall = height / em >= ROW_EM.tall * servers + GAP_EM.foot;
  const share = (height / em - (isTall ? GAP_EM.foot : 0)) / servers;
  const row = Math.max(ROW_EM.min, Math.min(ROW_EM.max, share));
  const cell =
    row >= ROW_EM.twoLines
      ? Math.max(
          CELL_EM.twoLines,
          Math.min(CELL_EM.max, row - (isTall ? GAP_EM.text : GAP_EM.mark)),
        )
      : Math.min(Math.max(1, row * CELL_SHARE), row - GAP_EM.min);
  return { row: row * em, cell: cell * em, isTall, maxLines: linesInCell(cell) };
}

export const linesInCell = (cellEm: number): number =>
  [0, CELL_EM.twoLines, CELL_EM.threeLines].filter((needed) => needed <= cellEm).length;

/** Returns the height in px that the rows take, with the marks under the last one. */
export const heightOfRows = ({ row, isTall }: RowLayout, em: number, servers: number): number =>
  row * servers + (isTall ? GAP_EM.foot * em : 0);

export const rowCssVariables = ({ row, cell, maxLines }: RowLayout): CSSProperties => ({
  '--row': `${row}px`,
  '--cell': `${cell}px`,
  '--lines': maxLines,
});
