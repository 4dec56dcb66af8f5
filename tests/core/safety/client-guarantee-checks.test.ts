import { describe, expect, it } from 'vitest';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { ledByS1 } from '../../support/led-cluster.js';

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
