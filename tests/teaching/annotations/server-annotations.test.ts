import { expect, it } from 'vitest';
import type { Highlight } from '../../../src/teaching/annotations/annotation-types.js';
import { findNewestVoter } from '../../../src/teaching/annotations/server-annotations.js';

it.each([
  [{ kind: 'vote-counted', node: 'S1', voter: 'S2' }, 'S2'],
  [{ kind: 'pre-vote-counted', node: 'S1', voter: 'S2' }, 'S2'],
  [{ kind: 'election-started', node: 'S1' }, 'S1'],
  [{ kind: 'pre-vote-started', node: 'S1' }, 'S1'],
  [{ kind: 'vote-counted', node: 'S3', voter: 'S2' }, null],
  [{ kind: 'term-adopted', node: 'S1' }, null],
])('After %j, the newest voter for S1 is %j', (fact, voter) => {
  const highlight = { latest: { after: { event: { facts: [fact] } } } } as unknown as Highlight;
  expect(findNewestVoter(highlight, 'S1')).toBe(voter);
});
