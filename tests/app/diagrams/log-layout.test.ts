import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import { createRaftServer, type RaftServer } from '../../../src/core/server/raft-server.js';
import {
  indexRangePixelBounds,
  CELL_WIDTH_EM,
  layOutColumns,
  type LogColumns,
} from '../../../src/app/diagrams/log/log-columns.js';
import { cellWidthForCommands, layOutCell } from '../../../src/app/diagrams/log/cell-layout.js';
import { findImportantLogIndexes } from '../../../src/app/diagrams/log/log-landmarks.js';
import { layOutPanelColumns } from '../../../src/app/diagrams/log/panel-columns.js';
import { layOutLogRows, layOutRows } from '../../../src/app/diagrams/log/row-layout.js';

const EM = 14;
/** The room for cells, in px. */
const WIDTH = { laptop: 450, phone: 214 };

/** A log with one entry for each of these terms. */
function withLog(terms: readonly number[]): RaftServer {
  const empty = createRaftServer('S1', []);
  const log = Log.of(terms.map((term) => ({ term, command: 'SET x = 1' })));
  return { ...empty, node: { ...empty.node, log } };
}

const repeat = (term: number, count: number) => Array.from({ length: count }, () => term);
const foldsOf = ({ ranges }: LogColumns) => ranges.filter(({ from, to }) => from < to);
const isUnfolded = ({ ranges }: LogColumns, index: number) =>
  ranges.some(({ from, to }) => from === index && to === index);

/** Any logs, in any room from a phone to a wall. */
const cases = fc
  .oneof(fc.integer({ min: 1, max: 60 }), fc.integer({ min: 1, max: 100_000 }))
  .chain((length) => {
    const indexes = fc.array(fc.integer({ min: 1, max: length }), { maxLength: 14 });
    return fc.record({
      outline: fc.record({
        length: fc.constant(length),
        compacted: fc.oneof(fc.constant(0), fc.nat(length)),
        pinned: indexes,
        breaks: indexes,
      }),
      width: fc.integer({ min: 150, max: 1200 }),
      em: fc.integer({ min: 14, max: 33 }),
    });
  });

describe('The columns of the logs', () => {
  it('hold every index once, in order, and fill the width exactly', () => {
    fc.assert(
      fc.property(cases, ({ outline, width, em }) => {
        const columns = layOutColumns(outline, width, em);
        const { ranges, x } = columns;
        expect(ranges.map(({ from }) => from)).toEqual([
          1,
          ...ranges.slice(0, -1).map(({ to }) => to + 1),
        ]);
        expect(ranges.at(-1)?.to).toBeGreaterThanOrEqual(outline.length);
        expect(x(0)).toBeCloseTo(0);
        expect(x(ranges.at(-1)?.to ?? 0)).toBeCloseTo(width);
        for (const column of ranges)
          expect(indexRangePixelBounds(columns, column).width).toBeGreaterThan(0);
      }),
    );
  });

  it('never collapse a pinned entry', () => {
    fc.assert(
      fc.property(cases, fc.option(fc.nat(60)), ({ outline, width, em }, opened) => {
        const columns = layOutColumns(outline, width, em, opened);
        const pinned = outline.pinned.filter((index) => index > outline.compacted);
        expect(pinned.filter((index) => !isUnfolded(columns, index))).toEqual([]);
      }),
    );
  });

  it('collapse entries only when the cells cannot shrink further', () => {
    fc.assert(
      fc.property(cases, ({ outline, width, em }) => {
        const fits = outline.length * CELL_WIDTH_EM.min * em < width;
        const folds = foldsOf(layOutColumns(outline, width, em));
        expect(fits && folds.some(({ to }) => to > outline.compacted)).toBe(false);
      }),
    );
  });

  it('keep cells large enough to press, unless too many entries are pinned', () => {
    fc.assert(
      fc.property(cases, ({ outline }) => {
        const pinned = outline.pinned.slice(0, 4);
        const columns = layOutColumns({ ...outline, pinned }, WIDTH.laptop, EM);
        for (const column of columns.ranges)
          expect(indexRangePixelBounds(columns, column).width).toBeGreaterThanOrEqual(24);
      }),
    );
  });

  it('show the first entries of a collapsed range when it is expanded', () => {
    fc.assert(
      fc.property(cases, ({ outline, width, em }) => {
        for (const { from } of foldsOf(layOutColumns(outline, width, em))) {
          const opened = layOutColumns(outline, width, em, from);
          expect(
            from <= outline.compacted || (isUnfolded(opened, from) && isUnfolded(opened, from + 1)),
          ).toBe(true);
        }
      }),
    );
  });

  it.each(Object.entries(WIDTH))('show all of Figure 7 on a %s', (_, width) => {
    const logs = [
      '1114455666',
      '111445566',
      '1114',
      '11144556666',
      '111445566677',
      '1114444',
      '11122233333',
    ];
    const outline = findImportantLogIndexes(
      logs.map((terms) => withLog(Array.from(terms, Number))),
      [],
    );
    expect(foldsOf(layOutColumns(outline, width, EM))).toEqual([]);
  });

  it('keep entry 1, the newest two, the end of each log, the first conflict and a mentioned entry', () => {
    const servers = [
      [...repeat(1, 40), ...repeat(3, 160)],
      [...repeat(1, 40), ...repeat(2, 21)],
      repeat(1, 20),
    ].map(withLog);
    const columns = layOutColumns(findImportantLogIndexes(servers, [100]), WIDTH.phone, EM);
    expect([1, 20, 41, 61, 100, 199, 200].filter((index) => !isUnfolded(columns, index))).toEqual(
      [],
    );
  });

  it('read only a few of 100,000 entries', () => {
    const servers = [repeat(1, 100_000), repeat(1, 70_000)].map(withLog);
    const at = vi.spyOn(Log.prototype, 'at');
    const columns = layOutColumns(findImportantLogIndexes(servers, []), WIDTH.laptop, EM);
    expect(at.mock.calls.length).toBeLessThan(200);
    at.mockRestore();
    expect(columns.ranges.length).toBeLessThan(20);
  });
});

it('The rows of one to nine servers fit, and each cell fits in its row', () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 140, max: 900 }),
      fc.integer({ min: 1, max: 9 }),
      (height, servers) => {
        const { row, cell } = layOutRows(height, EM, servers);
        expect(row * servers).toBeLessThan(height + 0.01);
        expect(cell).toBeLessThan(row);
        expect(cell).toBeGreaterThan(12);
      },
    ),
  );
});

it.each([
  { length: 6, widthEm: 13.8, isTall: true },
  { length: 6, widthEm: 16, isTall: false },
  { length: 9, widthEm: 15.6, isTall: false },
  { length: 30, widthEm: 16, isTall: true },
])(
  'Discussed entries keep their commands before older ones do: %o',
  ({ length, widthEm, isTall }) => {
    const empty = withLog([]);
    const log = Log.of(
      repeat(7, length).map((term, i) => ({ term, command: `SET x = ${i + 10}` })),
    );
    const height = { isTall, maxLines: isTall ? 2 : 1 };
    const discussed = [length, 3];
    const { x } = layOutPanelColumns(
      {
        servers: [{ ...empty, node: { ...empty.node, log } }],
        initialDisks: [],
        mentioned: [],
        discussed,
        strikes: [],
        opened: null,
      },
      { ...height, width: widthEm, em: 1, isPicture: false },
    );
    for (const index of discussed) {
      const cell = layOutCell('x=10', 7, { ...height, widthEm: x(index) - x(index - 1) });
      expect(cell.className).not.toContain('term-only');
    }
  },
);

it('Rows never touch, and marks move no row', () => {
  for (let height = 4; height < 30; height += 0.1) {
    const [plain, marked] = [layOutLogRows(height, 1, 5, false), layOutLogRows(height, 1, 5, true)];
    expect(plain.row - plain.cell).toBeGreaterThan(0.14);
    expect(marked.row).toBe(plain.row);
    expect(marked.cell).toBeGreaterThan(0.9);
    expect(marked.row - marked.cell).toBeGreaterThan(marked.namesMarks ? 1 : 0.14);
  }
});

it.each([true, false])(
  'A picture collapses entries until the newest command fits (tall: %s)',
  (isTall) => {
    const height = { isTall, maxLines: isTall ? 2 : 1 };
    const empty = withLog([]);
    const log = Log.of(repeat(1, 30).map((term, i) => ({ term, command: `SET x = ${i + 1}` })));
    const servers = [{ ...empty, node: { ...empty.node, log } }];
    const columns = layOutColumns(
      findImportantLogIndexes(servers, []),
      WIDTH.laptop,
      EM,
      null,
      cellWidthForCommands(servers, height),
    );
    const widthEm = indexRangePixelBounds(columns, { from: 30, to: 30 }).width / EM;
    const { className, lines } = layOutCell('x=30', 1, { ...height, widthEm });
    expect(className).not.toContain('term-only');
    expect(lines).toEqual(['x=30']);
  },
);

it('A narrow cell leaves out the “t” of a term that would not fit with it', () => {
  const room = { widthEm: CELL_WIDTH_EM.besideFolds, isTall: true, maxLines: 2 };
  expect(layOutCell('x=5000', 16, room).className).toBe('term-only');
  expect(layOutCell('x=5000', 1685, room).className).toBe('term-only number-only');
});
