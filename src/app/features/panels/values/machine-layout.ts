/*
 * Places the keys in the boxes of the state machines. Every box has the same grid, so a key is at the same place in
 * every row. The largest text that shows all keys wins, on as many lines as fit. If none does, the less important keys are
 * left out, and a single key that is still too long is shortened.
 */
import { max, range, sum } from 'd3';
import { SMALL_TEXT_EM, textWidth } from '../../../ui/text-width.js';
import type { ValueCell, ValueColumn } from './value-table.js';

/** The room for a box, in em. */
export interface MachineRoom {
  readonly minWidth: number;
  readonly maxWidth: number;
  readonly height: number;
}

/** A key's place in every box, in em. */
export interface PlacedColumn {
  readonly column: ValueColumn;
  readonly left: number;
  readonly width: number;
  readonly line: number;
}

export interface MachineLayout {
  /** The width of a box and the size of its text, in em. */
  readonly width: number;
  readonly fontSize: number;
  readonly lines: number;
  readonly placed: readonly PlacedColumn[];
}

/** Returns the text of a cell. It is empty if the cell draws nothing. */
export type CellFormat = (column: ValueColumn, cell: ValueCell) => string;

const FONT_SIZES_EM = [1.15, 1, SMALL_TEXT_EM] as const;
const LINE_HEIGHT = 1.1;
/** In em: the padding of a box at each side, the padding of a cell at both sides together, and the sign for rivals. */
export const SPARE_EM = { box: 0.2, cell: 0.6, sign: 1 } as const;

export const valueTextWidth = (text: string, fontSize: number): number =>
  textWidth(text, fontSize, 'bold') + SPARE_EM.cell;

/** `total` is the highest number of keys and clients on a server. It can exceed the number of columns. */
export function layOutMachines(
  columns: readonly ValueColumn[],
  total: number,
  room: MachineRoom,
  format: CellFormat,
): MachineLayout {
  const textWidths = new Map(
    columns.map((column) => [
      column,
      max(
        column.cells.values(),
        (cell) =>
          textWidth(format(column, cell), 1, 'bold') + (cell.rivals.length > 0 ? SPARE_EM.sign : 0),
      ) ?? 0,
    ]),
  );
  const linesAt = (fontSize: number): number =>
    Math.max(1, Math.floor(room.height / (LINE_HEIGHT * fontSize)));

  /** Lays out the first `count` columns. `buttonWidth` is kept free for the button that shows the rest. */
  function arrange(count: number, fontSize: number, maxLines: number, buttonWidth: number) {
    const shown = columns.slice(0, count).toSorted(compareColumns);
    const perLine = Math.max(1, Math.ceil(count / maxLines));
    const tracks = range(perLine).map(
      (track) =>
        SPARE_EM.cell +
        fontSize * (max(shown, (one, i) => (i % perLine === track ? textWidths.get(one) : 0)) ?? 0),
    );
    const needed = sum(tracks) + 2 * SPARE_EM.box + buttonWidth;
    // Whole steps keep the logs from moving whenever a value gains a digit.
    const width = Math.min(room.maxWidth, Math.max(room.minWidth, 2 * Math.ceil(needed / 2)));
    const widths = tracks.map((track) => track + (width - needed) / perLine);
    const placed = shown.map((column, i) => ({
      column,
      left: SPARE_EM.box + sum(widths.slice(0, i % perLine)),
      width: widths[i % perLine] ?? 0,
      line: Math.floor(i / perLine),
    }));
    const lines = Math.max(1, Math.ceil(count / perLine));
    return { width, fontSize, lines, placed, fits: needed <= width };
  }

  const buttonWidth = valueTextWidth(`+${'0'.repeat(`${total}`.length)}`, SMALL_TEXT_EM);
  if (total <= columns.length) {
    for (const fontSize of FONT_SIZES_EM.filter(
      (size) => size <= Math.max(SMALL_TEXT_EM, room.height),
    )) {
      const layout = arrange(columns.length, fontSize, linesAt(fontSize), 0);
      if (layout.fits) return layout;
    }
  }
  for (let count = columns.length; ; count--) {
    const layout = arrange(count, SMALL_TEXT_EM, linesAt(SMALL_TEXT_EM), buttonWidth);
    if (layout.fits || count <= 1) return layout;
  }
}

const collator = new Intl.Collator('en', { numeric: true });

/** Keys come before clients, and `k2` before `k10`. */
const compareColumns = (a: ValueColumn, b: ValueColumn): number =>
  Number(a.kind === 'client') - Number(b.kind === 'client') || collator.compare(a.name, b.name);
