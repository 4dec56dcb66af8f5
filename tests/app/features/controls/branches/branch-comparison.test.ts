import { expect, it } from 'vitest';
import { formatLog } from '../../../../../src/app/features/controls/branches/branch-comparison.js';
import { Log } from '../../../../../src/core/raft/log.js';
import { branchesWords } from '../../../../../src/i18n/catalogs/branches.js';

it.each([
  [2, 0, 'x=1 t1, x=2 t1'],
  [2, 1, '… x=2 t1'],
  [2, 2, '…'],
  [5, 0, '… x=2 t1, x=3 t1, x=4 t1, x=5 t1'],
])('A compared log of %i entries, %i of them in a snapshot, reads “%s”', (length, start, text) => {
  const entries = Array.from({ length }, (_, i) => ({ term: 1, command: `SET x = ${i + 1}` }));
  const snapshot = { lastIncludedIndex: start, lastIncludedTerm: 1, lastConfig: null, data: null };
  const log = Log.of(entries.slice(start), start === 0 ? null : snapshot);
  expect(formatLog(log, [], branchesWords.en.compare)).toBe(text);
});
