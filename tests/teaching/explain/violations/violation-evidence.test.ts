import { describe, expect, it } from 'vitest';
import {
  collectViolationEvidence,
  type ViolationEvidence,
} from '../../../../src/teaching/explain/violations/violation-evidence.js';
import { buildViolationProof } from '../../../../src/teaching/explain/violations/violation-proof.js';
import { Run } from '../../../../src/core/history/run.js';
import { BUG_REPROS } from '../../../../src/teaching/bug-lab/repros.js';
import type { BugName } from '../../../../src/core/edits/bugs.js';
import { playBugToViolation, playBugRepro } from '../../../support/bug-repros.js';

/** A short form of the evidence, with a cross for wrong steps. */
function summarize(evidence: readonly ViolationEvidence[]): readonly string[] {
  return evidence.map(({ at, wrong, step }) => {
    const who = 'node' in step && step.node !== null ? ` ${step.node}` : '';
    const what = step.kind === 'vote' ? ` for ${step.candidate} in ${step.term}` : '';
    return `${wrong ? '×' : '·'} ${at}${who} ${step.kind}${what}`;
  });
}

function evidenceFor(bug: BugName): readonly ViolationEvidence[] {
  const { run, violation } = playBugToViolation(bug);
  return collectViolationEvidence(run, 0, violation);
}

describe('The evidence for a violation', () => {
  it('lists both votes and the crash between them when a vote was not on disk', () => {
    const evidence = evidenceFor('vote-forgotten');
    expect(summarize(evidence)).toEqual([
      '· 0 bug',
      '· 30 S3 vote for S1 in 1',
      '· 40 S1 leader',
      '× 45 S3 crash',
      '× 60 S3 restart',
      '× 80 S3 vote for S2 in 1',
      '× 90 S2 leader',
    ]);
    expect(evidence.map(({ step }) => step)).toMatchObject([
      { mistake: 'vote-forgotten' },
      { before: null },
      { votes: 2, voters: 2, nodes: 3 },
      { loses: ['votedFor'] },
      { term: 1, votedFor: null },
      { before: 'S1' },
      {},
    ]);
  });

  it('lists the earlier term’s vote when it was counted in a later term', () => {
    expect(summarize(evidenceFor('late-votes-counted'))).toEqual([
      '· 0 bug',
      '· 30 S3 vote for S1 in 1',
      '· 55 S3 vote for S2 in 2',
      '· 65 S2 leader',
      '× 90 S1 leader',
    ]);
  });

  it('shows three votes from two voters when a vote was counted twice', () => {
    expect(evidenceFor('votes-counted-twice').at(-1)).toMatchObject({
      wrong: true,
      step: { kind: 'leader', node: 'S1', votes: 3, voters: 2, nodes: 5 },
    });
  });

  it('marks the commit in Figure 8 as wrong, although 2 of 3 nodes have the entry', () => {
    const evidence = evidenceFor('commits-old-terms');
    expect(summarize(evidence)).toEqual([
      '· 0 bug',
      '· 60 S1 entry',
      '· 170 S3 entry',
      '× 180 S1 commit',
      '· 190 S2 entry',
      '· 230 S1 vote for S2 in 4',
      '× 240 S2 leader',
    ]);
    expect(evidence[3]?.step).toMatchObject({ copies: 2, nodes: 3 });
  });

  it.each([
    ['reply-success-ignored', 1, 3],
    ['match-is-last-index', 1, 3],
    ['late-acks-counted', 2, 5],
    ['match-not-reset', 2, 5],
  ] as const)(
    'shows a commit with too few copies for %s',
    { tags: 'slow' },
    (bug, copies, nodes) => {
      const wrong = evidenceFor(bug).filter((one) => one.wrong);
      expect(wrong.map(({ step }) => step)).toMatchObject([
        { kind: 'commit', copies, nodes },
        { kind: 'leader' },
      ]);
    },
  );

  it.each(['no-up-to-date-check', 'longer-log-wins', 'later-term-wins'] as const)(
    'marks the votes for a candidate without the entry as wrong for %s',
    (bug) => {
      const wrong = evidenceFor(bug).filter((one) => one.wrong);
      expect(wrong.map(({ step }) => step.kind)).toEqual(['vote', 'vote', 'leader']);
    },
  );

  it('names the node that lost the entry through truncation or a crash', () => {
    expect(summarize(evidenceFor('always-truncates'))).toContain('× 185 S2 loss');
    expect(summarize(evidenceFor('log-forgotten'))).toEqual(
      expect.arrayContaining(['× 100 S2 crash', '× 110 S2 restart', '· 130 S2 vote for S3 in 2']),
    );
  });

  it.each([
    ['tail-kept', 'entry'],
    ['appends-blindly', 'entry'],
    ['heartbeats-unchecked', 'apply'],
    ['commits-own-tail', 'apply'],
  ] as const)('marks only the last step as wrong for %s', (bug, kind) => {
    const evidence = evidenceFor(bug);
    expect(evidence.filter(({ wrong }) => wrong)).toEqual(evidence.slice(-1));
    expect(evidence.at(-1)?.step.kind).toBe(kind);
  });

  it.each(Object.keys(BUG_REPROS) as BugName[])(
    'ends with the violating event for %s',
    { tags: 'slow' },
    (bug) => {
      const { run, violation } = playBugRepro(bug);
      const last =
        violation === undefined ? undefined : collectViolationEvidence(run, 0, violation).at(-1);
      expect([last?.event, last?.wrong ?? true]).toEqual([violation?.event, true]);
    },
  );

  it('marks the crash as wrong when the cluster keeps everything in memory', () => {
    const { agenda = [] } = BUG_REPROS['vote-forgotten'];
    const run = new Run({
      seed: 1,
      preset: 'memory-only',
      settings: { latency: [10, 10] },
      agenda: agenda.map(({ at, ...command }) => ({ at, command })),
    });
    let moment = run.at(0, 0);
    while (moment.safety.violations.length === 0) moment = run.next(0, moment);
    const evidence = collectViolationEvidence(run, 0, moment.safety.violations[0]!);
    expect(summarize(evidence)).toEqual([
      '· 30 S3 vote for S1 in 1',
      '· 40 S1 leader',
      '× 45 S3 crash',
      '× 60 S3 restart',
      '× 80 S3 vote for S2 in 1',
      '× 90 S2 leader',
    ]);
  });
});

function proofFor(bug: BugName) {
  const { moment, violation } = playBugToViolation(bug);
  return buildViolationProof(moment, violation);
}

describe('The proof of a violation', () => {
  it('names both majorities and their overlap when a term has two leaders', () => {
    expect(proofFor('vote-forgotten')).toEqual({
      kind: 'majorities',
      term: 1,
      majorities: [
        { leader: 'S1', voters: ['S1', 'S3'] },
        { leader: 'S2', voters: ['S2', 'S3'] },
      ],
      shared: ['S3'],
    });
    expect(proofFor('half-is-majority')).toMatchObject({ shared: [] });
  });

  it('names the right entry and the other node’s entry when logs disagree', () => {
    expect(proofFor('commits-old-terms')).toEqual({
      kind: 'entries',
      index: 1,
      holder: 'S1',
      entry: { term: 1, command: 'SET x = 1' },
      other: 'S2',
      instead: { term: 2, command: 'SET x = 2' },
    });
    expect(proofFor('log-forgotten')).toMatchObject({ index: 1, other: 'S3', instead: null });
  });

  it('names the first differing entry when logs differ before an entry that they share', () => {
    const { violation } = playBugToViolation('tail-kept');
    expect(violation.index).toBe(2);
    expect(proofFor('tail-kept')).toMatchObject({
      index: 1,
      entry: { term: 1 },
      instead: { term: 2 },
    });
  });
});
