import { describe, expect, it } from 'vitest';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { findStoredEntries } from '../../../src/teaching/explain/event-summary.js';

const accepted = (changes = {}) => ({
  kind: 'append-accepted',
  node: 'S2',
  from: 2,
  stored: 2,
  ...changes,
});
const learned = (changes = {}) => ({
  kind: 'commit-learned',
  from: 1,
  to: 3,
  leaderCommit: 3,
  ...changes,
});
const storedIn = (...facts: readonly object[]) => findStoredEntries(facts as Fact[]);

describe('A follower that stores entries 2 and 3', () => {
  it.each([
    ['learns that both are committed', {}, true, false],
    ['learns that the first is committed', { to: 2, leaderCommit: 2 }, true, false],
    ['learns only of an earlier commit', { from: 0, to: 1, leaderCommit: 1 }, false, false],
    ['hears of later commits', { leaderCommit: 4 }, false, true],
    ['commits them because of a bug', { despite: 'unverified' }, false, false],
    ['keeps its commitIndex', { from: 3 }, false, false],
  ])('and %s is described correctly', (_, commit, isCatchUp, isStillBehind) => {
    expect(storedIn(accepted(), learned(commit))).toEqual({
      node: 'S2',
      from: 2,
      to: 3,
      isCatchUp,
      isStillBehind,
    });
  });
});

it('A heartbeat stores no entries, and neither does a commit alone', () => {
  expect(storedIn(accepted({ stored: 0 }), learned())).toBeNull();
  expect(storedIn(learned())).toBeNull();
});
