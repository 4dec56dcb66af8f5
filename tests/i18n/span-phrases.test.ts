import { expect, it } from 'vitest';
import {
  changeRulePhrases,
  failurePhrases,
  rejectionPhrases,
} from '../../src/i18n/describe/spans.js';
import { en } from '../../src/i18n/en/words.js';
import { formatPhrase } from '../../src/i18n/phrases.js';
import type { FailedElection } from '../../src/teaching/explain/failed-election.js';
import type { Obstacle } from '../../src/teaching/spans/obstacle.js';
import type { SpanChange } from '../../src/teaching/spans/span-changes.js';

const changeOf = (fact: object, refusesSecondVotes = false) =>
  ({ fact, facts: [fact], refusesSecondVotes }) as unknown as SpanChange;

it.each([
  [1, 2, ['S2 had an entry 3 from term 1, but S1’s is from term 2.']],
  [-1, 2, []],
  [1, -1, []],
  [null, 2, []],
])(
  'A mismatch of the terms %s and %s is explained only if both are known',
  (ownTerm, prevLogTerm, sentences) => {
    const refusal = { kind: 'append-refused', node: 'S2', leader: 'S1', reason: 'other-term' };
    const phrases = rejectionPhrases([
      changeOf({ ...refusal, prevLogIndex: 3, prevLogTerm, ownTerm }),
    ]);
    expect(phrases.map((one) => formatPhrase(en.facts, one))).toEqual(sentences);
  },
);

it.each([
  ['refusals to vote twice', changeOf({ kind: 'vote-refused' }, true), ['vote-rule']],
  ['other refusals', changeOf({ kind: 'vote-refused' }), []],
  ['a retry', changeOf({ kind: 'next-index-lowered' }), ['retry-rule']],
  [
    'a retry that reaches the snapshot',
    changeOf({ kind: 'next-index-lowered', snapshot: 2 }),
    ['send-snapshot-rule'],
  ],
  ['a pre-vote', changeOf({ kind: 'pre-vote-granted' }), ['pre-vote-rule']],
  ['a count of pre-votes', changeOf({ kind: 'pre-vote-counted' }), ['support-rule']],
  ['a deletion', changeOf({ kind: 'entries-deleted' }), ['overwrite-rule']],
])('The right rule is given for %s', (_, change, keys) => {
  expect(changeRulePhrases(change).map(({ text }) => text)).toEqual(keys);
});

it('A loss without refusals is blamed on missing votes only if no obstacle explains it', () => {
  const failure = { kind: 'lost-election', candidate: 'S1', term: 1, refusals: [], absent: [] };
  const obstacles: (Obstacle | null)[] = [null, { kind: 'frozen', node: 'S2' }];
  const [plain, obstructed] = obstacles.map((obstacle) =>
    failurePhrases(failure as unknown as FailedElection, obstacle).map(({ text }) => text),
  );
  expect(plain).toEqual(['cannot-win', 'lost-too-few-votes']);
  expect(obstructed).not.toContain('lost-too-few-votes');
});
