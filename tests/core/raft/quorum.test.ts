import { expect, it } from 'vitest';
import { isOutvoted } from '../../../src/core/raft/quorum.js';
import { candidateWith } from '../../support/nodes.js';

const ids = (digits: string) => Array.from(digits, (digit) => `S${digit}`);

it.each([
  [['123'], '2', false],
  [['123'], '23', true],
  [['1234'], '23', true],
  [['12345'], '23', false],
  [['123', '124'], '34', false],
  [['123', '145'], '23', true],
])('With the voters %j and refusals by %s, S1 is outvoted: %s', (sets, refusing, isLost) => {
  const candidate = candidateWith({ firstConfiguration: { voters: sets.map(ids), learners: [] } });
  expect(isOutvoted(candidate, ids(refusing))).toBe(isLost);
});
