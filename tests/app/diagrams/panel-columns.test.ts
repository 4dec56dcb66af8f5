import { range } from 'd3';
import { expect, it } from 'vitest';
import { layOutCell } from '../../../src/app/diagrams/log/cell-layout.js';
import { singleIndex, type LogColumns } from '../../../src/app/diagrams/log/log-columns.js';
import {
  layOutPanelColumns,
  type LogPanelContent,
} from '../../../src/app/diagrams/log/panel-columns.js';
import { layOutStruckOutEntries } from '../../../src/app/diagrams/log/struck-layout.js';
import { Log, type Entry } from '../../../src/core/raft/log.js';
import { createRaftServer } from '../../../src/core/server/raft-server.js';
import type { DeletionAnnotation } from '../../../src/teaching/annotations/annotation-types.js';

const PHONE = { isTall: true, maxLines: 2, width: 17, em: 1, isPicture: false };

const writes = (count: number, value = 1, term = 1): Entry[] =>
  range(count).map(() => ({ term, command: `SET x = ${value}` }));

function columnsOf(logs: readonly Entry[][], content: Partial<LogPanelContent> = {}): LogColumns {
  const empty = createRaftServer('S1', []);
  const servers = logs.map((log) => ({ ...empty, node: { ...empty.node, log: Log.of(log) } }));
  const defaults = { initialDisks: [], mentioned: [], discussed: [], strikes: [], opened: null };
  return layOutPanelColumns({ servers, ...defaults, ...content }, PHONE);
}

it.each([3, 8, 40])('gives a column to a mark after the last of %i entries', (length) => {
  const { ranges } = columnsOf([writes(length)], { mentioned: [length + 1] });
  expect(ranges).toContainEqual(singleIndex(length + 1));
});

it.each([3, 14, 40])('shows deleted commands after the last of %i entries', (index) => {
  const [entry, ...following] = writes(3, 7);
  const strike = { index, entry, following } as unknown as DeletionAnnotation;
  const log = [...writes(index - 1), ...writes(1, 2, 2)];
  const columns = columnsOf([log], { strikes: [strike] });
  const placed = layOutStruckOutEntries(strike, Log.of(log), { ...PHONE, columns, canHang: true });
  expect(placed.slice(1).map(({ text }) => text.split(' ')[0])).toEqual(['x=7', 'x=7']);
});

it.each([5, 14, 40])(
  'keeps the commands of conflicting entries after %i shared entries',
  (shared) => {
    const { x } = columnsOf(
      [2, 3].map((term) => [...writes(shared), ...writes(2, 100 * term, term)]),
    );
    for (const index of [shared + 1, shared + 2]) {
      const cell = layOutCell('x=200', 2, { ...PHONE, widthEm: x(index) - x(index - 1) });
      expect(cell.className).not.toContain('term-only');
    }
  },
);

it('keeps conflicting logs whole when they are as long as those of Figure 7', () => {
  const { ranges } = columnsOf([2, 3].map((term) => [...writes(3), ...writes(9, term, term)]));
  expect(ranges).toHaveLength(12);
});
