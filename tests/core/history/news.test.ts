import { describe, expect, it } from 'vitest';
import {
  bringsNews,
  changesAnyServer,
  keepsFailing,
  NO_REPETITIONS,
  rememberFact,
  startsElection,
} from '../../../src/core/history/news.js';
import type { TermVotes } from '../../../src/core/history/vote-history.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import { nodeWith } from '../../support/nodes.js';
import { crash, playMoves, write } from '../../support/short-runs.js';

/** A fact of S1, with only the fields that the test needs. */
const fact = (kind: Fact['kind'], fields = {}) => ({ kind, node: 'S1', ...fields }) as Fact;
const elections = (count: number) => Array<Fact>(count).fill(fact('election-started'));
const remember = (facts: readonly Fact[]) => facts.reduce(rememberFact, NO_REPETITIONS);

/** In term 1, S1 could not reach a majority, and S2 could. */
const VOTES = PersistentList.of<TermVotes>([
  { term: 1, ballots: [], leader: null, reach: { S1: 'too-few', S2: 'answered' } },
  { term: 2, ballots: [], leader: null },
]);

function isNewsAfter(earlier: readonly Fact[], next: Fact): boolean {
  const before = remember(earlier);
  const event = { kind: 'timer', node: 'S1', facts: [next] } as const;
  return bringsNews(
    { ...createWorld({ seed: 1 }), event },
    VOTES,
    before,
    rememberFact(before, next),
  );
}

describe('In a series of failed elections,', () => {
  it.each(['election-started', 'pre-vote-started', 'term-adopted'] as const)(
    '%s is news twice',
    (kind) => {
      expect([1, 2].map((count) => isNewsAfter(elections(count), fact(kind)))).toEqual([
        true,
        false,
      ]);
    },
  );

  const toS1 = { node: 'S2', candidate: 'S1', term: 1 };
  it.each([
    fact('vote-counted'),
    fact('pre-vote-counted'),
    fact('reply-ignored'),
    fact('vote-granted', toS1),
    fact('vote-refused', toS1),
    fact('pre-vote-granted', toS1),
    fact('pre-vote-refused', toS1),
  ])('$kind is news only in the first two', (next) => {
    expect([2, 3].map((count) => isNewsAfter(elections(count), next))).toEqual([true, false]);
  });

  it.each([
    ['a deposed leader', fact('term-adopted', { role: 'leader' })],
    ['a successful pre-vote', fact('election-started', { rule: 'pre-vote' })],
    ['a handover', fact('election-started', { rule: 'transfer' })],
    ['a vote that could decide', fact('vote-granted', { ...toS1, term: 2 })],
  ])('%s is always news', (_, next) => {
    expect(isNewsAfter(elections(3), next)).toBe(true);
  });

  it('a refusal is no news even if the candidate can reach a majority', () => {
    expect(isNewsAfter(elections(3), fact('vote-refused', { ...toS1, term: 2 }))).toBe(false);
  });

  it('an election and its pre-vote count as one', () => {
    const both = [
      fact('pre-vote-started', { rule: 'pre-vote' }),
      fact('election-started', { rule: 'pre-vote' }),
    ];
    expect(both.every(startsElection)).toBe(true);
    expect(remember(both).elections).toEqual({ S1: 1 });
  });

  it.each(['append-accepted', 'became-leader'] as const)('%s restarts the count', (kind) => {
    expect(remember([...elections(3), fact(kind)]).elections).toEqual({ S1: 0 });
  });

  it('a fault restarts the count, but a request does not', () => {
    const countsAfter = [crash('S2'), write(1, 'S2')].map(
      (move) => remember([...elections(3), ...playMoves([move]).world.event.facts]).elections,
    );
    expect(countsAfter).toEqual([{}, { S1: 3 }]);
  });

  it.each([
    [1, { currentTerm: 1 }, false],
    [2, { currentTerm: 1 }, true],
    [2, { currentTerm: 1, votedFor: 'S2' }, false],
    [2, { currentTerm: 3 }, false],
    [3, { currentTerm: 3 }, true],
  ])('after %i, a server with %j is expected to fail again: %s', (count, state, expected) => {
    expect(keepsFailing(remember(elections(count)), nodeWith(state), VOTES)).toBe(expected);
  });
});

describe('An attempt that changes nothing', () => {
  it.each([
    'append-refused',
    'next-index-lowered',
    'commit-withheld',
    'snapshot-sent',
    'snapshot-refused',
    'snapshot-ignored',
  ] as const)('is news only the first time: %s', (kind) => {
    expect(isNewsAfter([], fact(kind))).toBe(true);
    expect(isNewsAfter([fact(kind)], fact(kind, { currentTerm: 9 }))).toBe(false);
  });

  it('is news again if its details change', () => {
    expect(
      isNewsAfter([fact('commit-withheld', { index: 1 })], fact('commit-withheld', { index: 2 })),
    ).toBe(true);
  });

  it.each(['node', 'leader', 'follower'])('is remembered separately for each %s', (field) => {
    const attempts = ['S2', 'S3'].map((id) => fact('snapshot-sent', { [field]: id }));
    expect(isNewsAfter(attempts, attempts[0]!)).toBe(false);
  });
});

it('An acknowledgement is news only if it changes matchIndex', () => {
  const replies = [1, 2].map((matchIndex) =>
    fact('append-acknowledged', { before: 1, matchIndex }),
  );
  expect(replies.map((reply) => isNewsAfter([], reply))).toEqual([false, true]);
});

it('A command is news even without facts', () => {
  const { world } = playMoves([crash('S1')]);
  const event = { ...world.event, facts: [] };
  expect(bringsNews({ ...world, event }, VOTES, NO_REPETITIONS, NO_REPETITIONS)).toBe(true);
});

const clusterOf = (nodes: number) => createWorld({ seed: 1, nodes });

it('A new server is a change, and an equal copy of a server is not', () => {
  expect([3, 4].map((nodes) => changesAnyServer(clusterOf(3), clusterOf(nodes)))).toEqual([
    false,
    true,
  ]);
});
