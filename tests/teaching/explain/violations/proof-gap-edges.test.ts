import { describe, expect, it } from 'vitest';
import { findProofGap } from '../../../../src/teaching/explain/violations/proof-gap.js';

/** The gap that these faulty steps leave in the proof of a property that S1 and S2 violate. */
function gapOf(property: string, proof: object | null, steps: readonly object[]) {
  const evidence = steps.map((step) => ({ wrong: true, step }));
  return findProofGap({ property, nodes: ['S1', 'S2'] } as never, proof as never, evidence as never)
    .kind;
}

const vote = (node: string, candidate: string, term = 2, before: string | null = null) => ({
  kind: 'vote',
  node,
  candidate,
  term,
  before,
});

describe('Two leaders of term 2 that both count the vote of S3', () => {
  const majorities = [{ leader: 'S1' }, { leader: 'S2' }];
  const proof = { kind: 'majorities', term: 2, majorities, shared: ['S3'] };

  it.each([
    ['S3 votes for both', [vote('S3', 'S1'), vote('S3', 'S2')], 'voted-twice'],
    ['S3 replaces its vote', [vote('S3', 'S2', 2, 'S1')], 'voted-twice'],
    ['S3 gave one vote in term 1', [vote('S3', 'S1', 1), vote('S3', 'S2')], 'counted-late'],
    ['another server votes for the rival', [vote('S4', 'S1'), vote('S3', 'S2')], 'plain'],
    ['another server voted in term 1', [vote('S4', 'S1', 1), vote('S3', 'S2')], 'plain'],
  ])('are explained correctly if %s', (_, steps, gap) => {
    expect(gapOf('election-safety', proof, steps)).toBe(gap);
  });
});

describe('S2, which leads without a committed entry,', () => {
  it.each([
    [{ kind: 'crash', node: 'S3', loses: ['log'] }, 'lost'],
    [{ kind: 'crash', node: 'S3', loses: [{ from: 2 }] }, 'lost'],
    [{ kind: 'crash', node: 'S3', loses: ['votedFor'] }, 'plain'],
    [vote('S3', 'S2'), 'voted-behind'],
    [vote('S3', 'S1'), 'plain'],
    [{ kind: 'capability', fact: { kind: 'configured' } }, 'other-voters'],
    [{ kind: 'capability', fact: { kind: 'snapshot-installed' } }, 'plain'],
  ])('is explained after the step %j as %s', (step, gap) => {
    expect(gapOf('leader-completeness', null, [step])).toBe(gap);
  });
});

it('A stale read without evidence has no special explanation', () => {
  expect(gapOf('fresh-reads', null, [])).toBe('plain');
});
