import { expect, it } from 'vitest';
import { createFirstMoment } from '../../../src/core/history/moment.js';
import { chooseReason } from '../../../src/teaching/headline/choose-reason.js';
import type { HeadlineSubject } from '../../../src/teaching/headline/subject.js';
import type { Obstacle } from '../../../src/teaching/spans/obstacle.js';

/** The subjects have only the fields that their reasons read. */
const reasonOf = (subject: object): string | undefined =>
  chooseReason(subject as HeadlineSubject, createFirstMoment({ seed: 1 }))?.kind;

const decisionOf = (fact: object, refusesSecondVotes = false): object => ({
  kind: 'decision',
  changes: [{ fact, facts: [fact], nodes: ['S2'], refusesSecondVotes }],
  event: { restraints: [] },
  obstacle: null,
  otherFacts: [],
});

it.each([
  [1, 2, 'previous-differs'],
  [-1, 2, undefined],
  [1, -1, undefined],
  [null, 2, undefined],
])(
  'A mismatch of the terms %s and %s is explained only if both are known',
  (ownTerm, prevLogTerm, kind) => {
    const refusal = { kind: 'append-refused', node: 'S2', leader: 'S1', reason: 'other-term' };
    expect(reasonOf(decisionOf({ ...refusal, prevLogIndex: 3, prevLogTerm, ownTerm }))).toBe(kind);
  },
);

it.each([
  ['refusals to vote twice', decisionOf({ kind: 'vote-refused' }, true), 'vote-rule'],
  ['a retry', decisionOf({ kind: 'next-index-lowered' }), 'retry-rule'],
  [
    'a retry that reaches the snapshot',
    decisionOf({ kind: 'next-index-lowered', snapshot: 2 }),
    'send-snapshot-rule',
  ],
  ['a pre-vote', decisionOf({ kind: 'pre-vote-granted' }), 'pre-vote-rule'],
  ['a count of pre-votes', decisionOf({ kind: 'pre-vote-counted' }), 'support-rule'],
])('The right rule is given for %s', (_, subject, kind) => {
  expect(reasonOf(subject)).toBe(kind);
});

it.each<[Obstacle | null, string]>([
  [null, 'lost-too-few-votes'],
  [{ kind: 'frozen', node: 'S2' }, 'request-at-frozen'],
])('A loss without refusals and with the obstacle %j has the reason %s', (obstacle, kind) => {
  const failure = { kind: 'lost-election', candidate: 'S1', term: 1, refusals: [], absent: [] };
  expect(reasonOf({ kind: 'failed-election', failure, obstacle })).toBe(kind);
});
