import { describe, expect, it } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import { PersistentMap } from '../../../src/core/util/persistent-map.js';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { ledByS1 } from '../../support/led-cluster.js';
import { applied, checkEvents, compacted, type HandMadeEvent } from './hand-made-events.js';

const write = (command: string, sequence?: number, client = 'C1'): SimulationCommand => ({
  do: 'request',
  to: 'leader',
  command,
  ...(sequence !== undefined && { client, sequence }),
});

/** Sends each group in one millisecond. All but the first write of a group are then applied in one event. */
function violationsAfter(edits: LineEdits, ...groups: (readonly SimulationCommand[])[]) {
  const run = ledByS1({ capabilities: ['sessions'], edits });
  for (const group of groups) {
    for (const command of group) run.do(command);
    run.pass(200);
  }
  return run.safety.violations;
}

describe('the exactly-once check', () => {
  const forgetful = { 'records-session': 'false' };

  it('reports a retry that is applied together with another entry', () => {
    const together = [write('SET a = 1'), write('ADD x 1', 1), write('SET b = 1')];
    expect(violationsAfter(forgetful, [write('ADD x 1', 1)], together)).toMatchObject([
      { property: 'exactly-once', first: 1, index: 3 },
    ]);
  });

  it('reports a retry that is applied together with its first attempt', () => {
    const together = [write('SET a = 1'), write('ADD x 1', 1), write('ADD x 1', 1)];
    expect(violationsAfter(forgetful, together)).toMatchObject([{ first: 2, index: 3 }]);
  });

  it('accepts a retry whose first attempt was skipped', () => {
    const edits = { duplicate: 'sequence ≠ lastSequence + 1' };
    const writes = [1, 3, 2, 3].map((sequence) => [write('ADD x 1', sequence)]);
    expect(violationsAfter(edits, ...writes)).toEqual([]);
  });

  it('accepts a request that is executed after a later one', () => {
    expect(violationsAfter(forgetful, [write('ADD x 1', 2)], [write('ADD x 1', 1)])).toEqual([]);
  });

  it('accepts correct Raft when a server applies a long log without reporting each entry', () => {
    const attempts = [2, 1, 2, 1, 3, 3].map((sequence) => write('ADD x 1', sequence));
    const run = ledByS1({ capabilities: ['sessions'] });
    run.do({ do: 'partition', groups: [['S1']] });
    for (const command of [...attempts, ...attempts, ...attempts]) run.do(command);
    run.do({ do: 'heal-all' });
    run.pass(400);
    expect(run.server('S1').machine.get('x')).toBe('2');
    expect(run.safety.violations).toEqual([]);
  });
});

const add = (sequence: number, command = 'ADD x 1') => ({
  term: 1,
  command,
  session: { client: 'C1', sequence },
});
const adds = (...sequences: number[]) => Log.of(sequences.map((sequence) => add(sequence)));
const sessionAt = (index: number) =>
  PersistentMap.of({ C1: { sequence: 1, index, term: 1, result: null } });
const violations = (...events: HandMadeEvent[]) => checkEvents(events, ['sessions']).violations;

describe('A retry that a server does not report as skipped', () => {
  it.each<[string, readonly HandMadeEvent[], Log]>([
    ['at the start of the log', [applied('S1', Log.empty, '0')], adds(1, 1, 2)],
    ['after its own earlier event', [applied('S1', adds(1), '1')], adds(1, 1, 2)],
    ['after another server’s event', [applied('S2', adds(1), '1')], adds(1, 1, 2)],
    ['after an overtaken request', [applied('S1', adds(2, 1), '1')], adds(2, 1, 2, 3)],
    [
      'after an unseen snapshot',
      [applied('S1', compacted(1, 1), '1')],
      compacted(1, 1, [add(1), add(1)]),
    ],
    [
      'after a write without a session',
      [applied('S1', Log.of([{ term: 1, command: 'ADD x 1' }]), '1')],
      Log.of([{ term: 1, command: 'ADD x 1' }, add(1), add(1)]),
    ],
  ])('is judged by the server’s values %s', (_, earlier, log) => {
    expect(violations(...earlier, applied('S1', log, '2'))).toEqual([]);
    expect(violations(...earlier, applied('S1', log, '3'))).toMatchObject([
      { property: 'exactly-once' },
    ]);
  });

  it('is reported with both servers if only the session shows its execution', () => {
    const second = { ...applied('S2', adds(1, 1), '1'), sessions: sessionAt(2) };
    expect(violations(applied('S1', adds(1), '1'), second)).toMatchObject([
      { nodes: ['S1', 'S2'], first: 1, index: 2 },
    ]);
  });

  it.each([
    ['another server skips it', 'duplicate-skipped', 'S2'],
    ['another fact has its index', 'client-registered', 'S1'],
  ] as const)('is reported although %s', (_, kind, node) => {
    const fact = {
      kind,
      node,
      rule: 'sessions',
      client: 'C1',
      sequence: 1,
      index: 2,
      command: 'ADD x 1',
      first: 1,
    } as const;
    expect(
      violations(applied('S1', adds(1), '1'), { ...applied('S1', adds(1, 1), '2'), facts: [fact] }),
    ).toHaveLength(1);
  });

  it.each<[string, readonly HandMadeEvent[]]>([
    ['the earlier values are unknown', [applied('S1', adds(1)), applied('S1', adds(1, 2, 2), '9')]],
    [
      'earlier entries are unknown',
      [applied('S1', adds(1), '1'), applied('S1', compacted(2, 1, [add(1)]), '9')],
    ],
    [
      'its command is for another state machine',
      [applied('S1', Log.of([add(1, 'jump'), add(1, 'jump')]), '9')],
    ],
  ])('is not reported if %s', (_, events) => {
    expect(violations(...events)).toEqual([]);
  });
});
