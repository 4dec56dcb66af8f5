import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import { createServer, type Server } from '../../../src/core/server/server.js';
import {
  layOutLog,
  logScrollLeftFor,
  measureLogs,
} from '../../../src/app/diagrams/log/log-layout.js';

/** The smallest letters in text sizes: 12 px at a text size of 14. */
const MIN_FONT_EM = 0.865;

/** Any box from half a phone to a wall, in px, with any text size and cluster. */
const rooms = fc.record({
  width: fc.integer({ min: 400, max: 2000 }),
  height: fc.integer({ min: 60, max: 1200 }),
  text: fc.integer({ min: 14, max: 33 }),
  nodes: fc.integer({ min: 1, max: 9 }),
  entries: fc.nat(40),
  minVisible: fc.nat(40),
});
type Room = typeof rooms extends fc.Arbitrary<infer Value> ? Value : never;

const laidOut = ({ width, height, text, ...contents }: Room) =>
  layOutLog({ width, height }, text, contents);

/** A log with one entry for each of these terms. */
function withLog(...terms: readonly number[]): Server {
  const server = createServer('S1', []);
  const log = Log.of(terms.map((term) => ({ term, command: 'SET x = 1' })));
  return { ...server, node: { ...server.node, log } };
}

describe('The log’s layout', () => {
  it('scrolls to the newest entries, or back to those that the headline mentions', () => {
    const five = { column: 10, columns: 5 };
    expect(logScrollLeftFor(null, 3, five)).toBe(0);
    expect(logScrollLeftFor(null, 12, five)).toBe(70);
    expect(logScrollLeftFor({ from: 9, to: 10 }, 12, five)).toBe(70);
    expect(logScrollLeftFor({ from: 2, to: 3 }, 12, five)).toBe(10);
    // If there is not enough room, the last entries are shown.
    expect(logScrollLeftFor({ from: 1, to: 7 }, 12, five)).toBe(20);
  });

  it('fits its box, unless the rows have their minimum height and scroll', () => {
    fc.assert(
      fc.property(rooms, (room) => {
        const { height, rest, key, row, name, ends, column, columns } = laidOut(room);
        expect(name + ends + columns * column).toBeLessThanOrEqual(room.width + 0.01);
        const below = key ? 2 * room.text + rest : 0;
        const fits = height + below <= room.height + 0.01;
        expect(fits || (row === 1.75 * room.text && !key)).toBe(true);
      }),
    );
  });

  it('fits marks, cells and the commit line into each row, with room for legible text', () => {
    fc.assert(
      fc.property(rooms, (room) => {
        const { row, marks, cell, rule, column } = laidOut(room);
        expect(marks + cell + rule).toBeLessThan(row);
        expect(marks === 0 || marks >= MIN_FONT_EM * room.text).toBe(true);
        expect(cell).toBeGreaterThan(1.2 * MIN_FONT_EM * room.text);
        // A term has at most two digits, each slightly wider than half its height.
        expect(column).toBeGreaterThan(1.5 * MIN_FONT_EM * room.text);
      }),
    );
  });

  it('drops the legend first, then the marks, then the commit line, as the height shrinks', () => {
    for (let nodes = 1; nodes <= 9; nodes++) {
      const visibleParts = Array.from({ length: 600 }, (_, i) => {
        const size = { width: 600, height: 1200 - 2 * i };
        const { rest, key, marks, rule } = layOutLog(size, 14, {
          nodes,
          entries: 3,
          minVisible: 0,
        });
        return [rest > 0, key, marks > 0, rule > 0].filter(Boolean).length;
      });
      expect(visibleParts).toEqual(visibleParts.toSorted((a, b) => b - a));
      expect(new Set(visibleParts)).toEqual(new Set([4, 3, 2, 1, 0]));
    }
  });

  it('keeps its heights when the number of entries changes', () => {
    fc.assert(
      fc.property(rooms, fc.nat(40), (room, entries) => {
        const { row, cell, rest } = laidOut(room);
        expect(laidOut({ ...room, entries })).toMatchObject({ row, cell, rest });
      }),
    );
  });

  it('fits all twelve columns and seven rows of Figure 7 on a laptop, a projector and a phone', () => {
    const [leader, ...others] = [
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6],
      [1, 1, 1, 4],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
      [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
      [1, 1, 1, 4, 4, 4, 4],
      [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ].map((terms) => withLog(...terms));
    const lengths = measureLogs([leader as Server, ...others]);
    expect(lengths).toEqual({ entries: 12, minVisible: 9 });
    for (const [width, height, text] of [
      [628, 444, 14],
      [528, 590, 14],
      [627, 484, 22],
      [390, 240, 14],
    ] as const) {
      const { columns, height: usedHeight } = layOutLog({ width, height }, text, {
        nodes: 7,
        ...lengths,
      });
      expect(columns).toBeGreaterThanOrEqual(12);
      expect(usedHeight).toBeLessThanOrEqual(height);
    }
  });

  it('keeps wide columns when logs lag behind but do not conflict', () => {
    const terms = Array.from({ length: 15 }, () => 1);
    const lengths = measureLogs([withLog(...terms), withLog(1, 1), withLog()]);
    expect(lengths).toEqual({ entries: 15, minVisible: 0 });
    const { column } = layOutLog({ width: 628, height: 444 }, 14, { nodes: 3, ...lengths });
    expect(column).toBeGreaterThan(6 * 14);
  });
});
