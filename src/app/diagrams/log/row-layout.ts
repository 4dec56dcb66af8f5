import type { CSSProperties } from 'react';

/** The heights of a log's row, in px. */
export interface RowLayout {
  readonly row: number;
  readonly cell: number;
  /** The marks above the cells have a line of their own, take it from the cells, or are only triangles. */
  readonly marks: 'above' | 'squeezed' | 'bare';
  /** True if a cell has room for two lines. */
  readonly isTall: boolean;
}

/* In em. Below `min`, the text would not fit, and the rows scroll. */
const ROW_EM = { min: 1.1, squeezedMarks: 2.2, marksAbove: 3.3, max: 4.6 } as const;
const CELL_EM = { twoLines: 2.1, max: 2.9 } as const;
const MARKS_EM = 1.2;

/** Shares `height` px among the servers. The result never depends on the logs, so rows keep their places. */
export function layOutRows(height: number, em: number, servers: number): RowLayout {
  const row = Math.max(ROW_EM.min, Math.min(ROW_EM.max, height / em / servers));
  const marks =
    row >= ROW_EM.marksAbove ? 'above' : row >= ROW_EM.squeezedMarks ? 'squeezed' : 'bare';
  const cell =
    marks === 'above'
      ? Math.min(CELL_EM.max, row - MARKS_EM)
      : Math.min(CELL_EM.twoLines, row * 0.86);
  return { row: row * em, cell: cell * em, marks, isTall: marks === 'above' };
}

export const rowCssVariables = ({ row, cell }: RowLayout): CSSProperties => ({
  '--row': `${row}px`,
  '--cell': `${cell}px`,
});
