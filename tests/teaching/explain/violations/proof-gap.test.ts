import { expect, it } from 'vitest';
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
