import { describe, expect, it } from 'vitest';
import { collectViolationEvidence } from '../../../../src/teaching/explain/violations/violation-evidence.js';
import { findProofGap } from '../../../../src/teaching/explain/violations/proof-gap.js';
import { buildViolationProof } from '../../../../src/teaching/explain/violations/violation-proof.js';
import type { BugName } from '../../../../src/core/edits/bugs.js';
import { playBugToViolation } from '../../../support/bug-repros.js';

function proofGapFor(bug: BugName) {
  const { run, moment, violation } = playBugToViolation(bug);
  return findProofGap(
    violation,
    buildViolationProof(moment, violation),
    collectViolationEvidence(run, 0, violation),
  );
}

it.each([
  ['vote-forgotten', { kind: 'voted-twice', nodes: ['S3'] }],
  ['votes-for-anyone', { kind: 'voted-twice', nodes: ['S3'] }],
  ['late-votes-counted', { kind: 'counted-late', nodes: ['S3'] }],
  ['half-is-majority', { kind: 'too-few-voters', node: 'S1', voters: 2 }],
  ['votes-counted-twice', { kind: 'too-few-voters', node: 'S1', voters: 2 }],
  ['reply-success-ignored', { kind: 'too-few-copies', node: 'S1', copies: 1 }],
  ['match-not-reset', { kind: 'too-few-copies', node: 'S1', copies: 2 }],
  ['commits-old-terms', { kind: 'old-term', node: 'S1' }],
  ['log-forgotten', { kind: 'lost', nodes: ['S1', 'S2'] }],
  ['always-truncates', { kind: 'lost', nodes: ['S2'] }],
  ['no-up-to-date-check', { kind: 'voted-behind', nodes: ['S1', 'S2'] }],
  ['tail-kept', { kind: 'plain' }],
  ['reads-unconfirmed', { kind: 'unconfirmed', node: 'S1' }],
  ['reads-before-first-commit', { kind: 'read-early', node: 'S2' }],
  ['lease-outlives-transfer', { kind: 'by-lease', node: 'S1' }],
  ['snapshot-of-now', { kind: 'other-state' }],
  ['one-majority', { kind: 'miscounted', node: 'S1' }],
  ['no-joint', { kind: 'other-voters' }],
  ['commits-own-tail', { kind: 'plain' }],
] as const)('finds the step of the paper’s proof that fails with %s', (bug, gap) => {
  expect(proofGapFor(bug)).toMatchObject(gap);
});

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

describe('Two leaders of term 2 that both count S3’s vote', () => {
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
