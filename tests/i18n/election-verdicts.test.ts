import { expect, it } from 'vitest';
import type { FactOfKind } from '../../src/core/simulation/facts.js';
import { electionVerdicts } from '../../src/i18n/describe/election-verdicts.js';

it.each([
  ['leader', 1, ['led-term']],
  ['candidate', 1, ['term-change']],
  ['follower', 1, ['term-change']],
  ['follower', 0, []],
])('A %s that leaves term %i has the reasons %j', (role, from, reasons) => {
  const fact = { kind: 'term-adopted', role, from, to: 2 } as FactOfKind<'term-adopted'>;
  const keys = electionVerdicts['term-adopted'](fact).map(({ text }) => text);
  expect(keys).toEqual(['sees-higher-term', ...reasons]);
});
