import { describe, expect, it } from 'vitest';
import { describeRequestChanges } from '../../../../../src/app/features/panels/inspect/request-changes.js';
import type { Exchange } from '../../../../../src/core/simulation/exchange.js';

const append = (values: readonly number[], term = 1): Pick<Exchange, 'path' | 'request'> => ({
  path: '/append_entries',
  request: {
    term,
    leaderId: 'S1',
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: values.map((value) => ({ term, command: `SET x = ${value}` })),
    leaderCommit: 0,
  },
});

describe('The differences from the previous request', () => {
  it('name the entries', () => {
    expect(describeRequestChanges(append([5]), append([1]))).toEqual(['entries [x=1] → [x=5]']);
  });

  it('shorten a long list of entries', () => {
    expect(describeRequestChanges(append([1, 2, 3, 4]), append([]))).toEqual([
      'entries [] → [x=1, …, x=4]',
    ]);
  });

  it('omit two values that would be displayed identically', () => {
    expect(describeRequestChanges(append([1], 2), append([1]))).toEqual(['term 1 → 2', 'entries']);
  });
});
