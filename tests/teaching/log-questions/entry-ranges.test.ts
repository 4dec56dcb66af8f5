import { expect, it } from 'vitest';
import { entryRangesOf } from '../../../src/teaching/log-questions/entry-ranges.js';

it('An entry range is split where entries can no longer have been committed', () => {
  const alike = { term: 1, safety: 'safe', holders: [], rivals: [], termWonWithout: null } as const;
  const entries = [1, 2, 3].map((index) => ({ ...alike, index, mayBeCommitted: index < 3 }));
  expect(entryRangesOf(entries)).toMatchObject([
    { index: 1, lastIndex: 2, mayBeCommitted: true },
    { index: 3, lastIndex: 3, mayBeCommitted: false },
  ]);
});
