import { describe, expect, it, vi } from 'vitest';
import { layOutMachines } from '../../../../../src/app/features/panels/values/machine-layout.js';
import { formatCell } from '../../../../../src/app/features/panels/values/machine-row.js';
import {
  countValues,
  listValueColumns,
  type KnownMachine,
} from '../../../../../src/app/features/panels/values/value-table.js';
import type { RaftServer } from '../../../../../src/core/server/raft-server.js';
import { PersistentMap } from '../../../../../src/core/util/persistent-map.js';
import { enStateMachine } from '../../../../../src/i18n/en/state-machine.js';
import { playMoves } from '../../../../support/short-runs.js';

type Values = Readonly<Record<string, string>>;
const NO_PLACEHOLDERS = new Set<string>();

function serverWith(position: number, values: Values, lastApplied = 0): RaftServer {
  const server = playMoves([]).world.servers[position]!;
  return { ...server, machine: PersistentMap.of(values), node: { ...server.node, lastApplied } };
}

const idle = (server: RaftServer): KnownMachine => ({ server, applied: null });

const manyKeys = (count: number): Values =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`k${i}`, '1']));

function layOut(machines: readonly KnownMachine[], height = 1.5) {
  const total = Math.max(...machines.map(({ server }) => countValues(server, NO_PLACEHOLDERS)));
  const room = { minWidth: 6, maxWidth: 12, height };
  return layOutMachines(listValueColumns(machines, NO_PLACEHOLDERS), total, room, (column, cell) =>
    formatCell(column, cell, enStateMachine),
  );
}

describe('The table of values', () => {
  it.each([
    [1, ['S2']],
    [2, []],
  ])('with one entry applied on S1 and %i on S2, gives S1 the rivals %j', (applied, rivals) => {
    const servers = [serverWith(0, { x: '1' }, 1), serverWith(1, { x: '2' }, applied)];
    const [column] = listValueColumns(servers.map(idle), NO_PLACEHOLDERS);
    expect(column?.cells.get('S1')?.rivals).toEqual(rivals);
  });

  it('leaves out the values of placeholders, but not a client’s value of the same key', () => {
    const server = serverWith(0, { k1: '1', k2: '7' });
    const placeholders = new Set(['SET k1 = 1', 'SET k2 = 1']);
    expect(listValueColumns([idle(server)], placeholders).map(({ name }) => name)).toEqual(['k2']);
    expect(countValues(server, placeholders)).toBe(1);
  });

  it('reads no more keys from a large state machine than from a smaller one', () => {
    const [few, many] = [100, 5000].map((count) => {
      const server = serverWith(0, manyKeys(count));
      const [get, toRecord] = [
        vi.spyOn(server.machine, 'get'),
        vi.spyOn(server.machine, 'toRecord'),
      ];
      layOut([idle(server)]);
      expect(toRecord).not.toHaveBeenCalled();
      return get.mock.calls.length;
    });
    expect(many).toBe(few);
  });
});

describe('The layout of the state machines', () => {
  it('has one place for each key of any server, in the order of their names', () => {
    const servers = [serverWith(0, { y: '1' }, 1), serverWith(1, { y: '1', x: '2' }, 2)];
    const { placed } = layOut(servers.map(idle));
    expect(placed.map(({ column, line }) => [column.name, line])).toEqual([
      ['x', 0],
      ['y', 0],
    ]);
  });

  it('lists the keys below each other in a tall box', () => {
    const { placed } = layOut([idle(serverWith(0, { x: '1', y: '2' }))], 3);
    expect(placed.map(({ line }) => line)).toEqual([0, 1]);
  });

  it('keeps a changed key when others must be left out', () => {
    const before = serverWith(0, manyKeys(20));
    for (const key of ['k0', 'k7', 'k19']) {
      const server = { ...before, machine: before.machine.set(key, '2') };
      const { placed, width } = layOut([{ server, applied: { from: 1, to: 1, before, event: 1 } }]);
      expect(placed.length).toBeLessThan(20);
      expect(placed.map(({ column }) => column.name)).toContain(key);
      expect(width).toBeLessThanOrEqual(12);
    }
  });
});
