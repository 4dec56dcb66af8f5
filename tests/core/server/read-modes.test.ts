import { expect, it } from 'vitest';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import {
  chooseReadMode,
  READ_MODES,
  supportsReadMode,
} from '../../../src/core/server/read-modes.js';
import { ledByS1 } from '../../support/led-cluster.js';

const WITH_INDEX = { ...FIGURE_2_RULES, readsByIndex: () => true };
const READ = { do: 'request', to: 'S1', command: 'GET x' } as const;

it.each([
  [['log', 'local'], 'log', FIGURE_2_RULES],
  [['log', 'index', 'local'], 'index', WITH_INDEX],
  [['log', 'index', 'lease', 'local'], 'lease', { ...WITH_INDEX, readsByLease: () => true }],
])('A cluster that supports %j reads by %s unless the client chooses', (modes, fastest, rules) => {
  expect(READ_MODES.filter((mode) => supportsReadMode(mode, rules))).toEqual(modes);
  expect(chooseReadMode('GET x', undefined, rules)).toBe(fastest);
});

it('A local read reports how much its server has applied', () => {
  const run = ledByS1({ capabilities: ['no-op'] });
  run.do({ ...READ, read: 'local' });
  expect(run.factsOfKind('read-locally')).toMatchObject([{ node: 'S1', lastApplied: 1 }]);
});

it('A pending read fails when its leader is deposed', () => {
  const run = ledByS1({ capabilities: ['no-op', 'read-index'] });
  run.do({ do: 'time-out', node: 'S2' });
  run.do(READ);
  expect(run.pass(15).answers).toEqual([{ error: 'no-leader' }]);
});
