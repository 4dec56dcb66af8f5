import { describe, expect, it } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { ledByS1 } from '../../support/led-cluster.js';
import { applied, checkEvents, compacted, type HandMadeEvent } from './hand-made-events.js';

/** The violations after a read from S1, which is cut off and does not know that S2 has written. */
function violationsAfter(write: string, read: Partial<SimulationCommand> = {}) {
  const edits = { 'confirms-read': 'true' };
  const run = ledByS1({ capabilities: ['no-op', 'read-index'], edits });
  run.do({ do: 'request', to: 'S1', command: 'SET x = 1' });
  run.pass(50).do({ do: 'partition', groups: [['S1']] });
  run.do({ do: 'time-out', node: 'S2', keepsClock: true });
  run.pass(60).do({ do: 'request', to: 'S2', command: write });
  run.pass(50).do({ do: 'request', to: 'S1', command: 'GET x', ...read } as SimulationCommand);
  expect(run.pass(50).answers.at(-1)).toMatchObject({ result: '1' });
  return run.safety.violations.map(({ property }) => property);
}

describe('A read that misses a confirmed write', () => {
  it('is a violation if the write changed its key', () => {
    expect(violationsAfter('SET x = 2')).toEqual(['fresh-reads']);
  });

  it.each(['SET x = 1', 'SET y = 2'])('is none after %s', (write) => {
    expect(violationsAfter(write)).toEqual([]);
  });

  it.each([{ read: 'local' }, { client: 'C1', sequence: 1 }] as const)(
    'is none with %j',
    (read) => {
      expect(violationsAfter('SET x = 2', read)).toEqual([]);
    },
  );
});

const logWith = (...commands: string[]) =>
  Log.of(commands.map((command) => ({ term: 1, command })));
const violations = (...events: HandMadeEvent[]) => checkEvents(events, ['read-index']).violations;

describe('Different values at the same index', () => {
  const log = logWith('SET x = 1');
  const [right, wrong] = [applied('S1', log, '1'), applied('S2', log, '2')];

  it('are reported once, with the key and both values', () => {
    expect(violations(right, wrong, applied('S3', log, '3'))).toMatchObject([
      {
        property: 'state-machine-safety',
        nodes: ['S1', 'S2'],
        differs: { key: 'x', values: ['1', '2'] },
      },
    ]);
  });

  it('are not compared without capabilities', () => {
    expect(checkEvents([right, wrong]).violations).toEqual([]);
  });

  it('are not compared if the values of one server are unknown', () => {
    expect(violations(right, applied('S2', log))).toEqual([]);
    expect(violations(applied('S1', log), wrong)).toEqual([]);
  });

  it.each([1, 2_000_001])('are not compared after a snapshot of %i unseen entries', (index) => {
    const unseen = compacted(index, 1);
    expect(violations(applied('S1', unseen, '1'), applied('S2', unseen, '2'))).toEqual([]);
  });
});

const ask = (call: number, command = 'GET x'): Fact => ({
  kind: 'client-asked',
  call,
  node: 'S2',
  command,
});
const answer = (call: number, index: number, node = 'S2'): Fact => ({
  kind: 'client-answered',
  call,
  node,
  command: 'GET x',
  answer: { index, term: 1, result: '1' },
});

describe('The check of reads', () => {
  const log = logWith('SET x = 1', 'SET x = 2', 'SET y = 3', 'GET x');
  const [written, confirmed] = [applied('S1', log, '2'), answer(0, 4, 'S1')];

  it('names the missed write, both servers and both values', () => {
    expect(violations(written, confirmed, ask(1), answer(1, 1))).toMatchObject([
      { index: 2, nodes: ['S1', 'S2'], differs: { key: 'x', values: ['2', '1'] } },
    ]);
  });

  it('judges overlapping reads by what was confirmed when each began', () => {
    const both = [written, ask(1), confirmed, ask(2)];
    expect(violations(...both, answer(1, 1))).toEqual([]);
    expect(violations(...both, answer(2, 1))).toHaveLength(1);
  });

  it.each([1, 4])('keeps the first reply for index 4 after another reply for index %i', (index) => {
    const events = [written, confirmed, answer(9, index, 'S3'), ask(1), answer(1, 1)];
    expect(violations(...events)).toMatchObject([{ nodes: ['S1', 'S2'] }]);
  });

  it('reports nothing if the written value is unknown', () => {
    expect(violations(applied('S1', log), confirmed, ask(1), answer(1, 1))).toEqual([]);
  });

  it('reports nothing without ReadIndex', () => {
    expect(checkEvents([written, confirmed, ask(1), answer(1, 1)], ['no-op']).violations).toEqual(
      [],
    );
  });

  it('remembers only the reads that are pending', () => {
    const { clients } = checkEvents(
      [ask(1), ask(2), ask(3, 'DEL x'), answer(1, 0)],
      ['read-index'],
    );
    expect(clients.reads).toMatchObject([{ call: 2 }]);
  });
});
