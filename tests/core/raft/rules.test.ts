import { describe, expect, it } from 'vitest';
import {
  FIGURE_2_RULES,
  firstConflictIndex,
  MEMORY_ONLY_RULES,
} from '../../../src/core/raft/rules.js';
import {
  appendRequest,
  candidateWith,
  entriesFrom,
  leaderWith,
  logOf,
  nodeWith,
  termsOf,
} from '../../support/nodes.js';

const rejectedRequest = (prevLogIndex: number) => appendRequest({ prevLogIndex });

describe('the rules of Figure 2', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [7, 4],
  ])('a majority of %i is %i (§5.2)', (size, majority) => {
    expect(FIGURE_2_RULES.majority(size)).toBe(majority);
    // Two majorities must always share a server.
    expect(2 * majority).toBeGreaterThan(size);
  });

  it('an election increments the term (§5.2)', () => {
    expect(FIGURE_2_RULES.electionTerm(7)).toBe(8);
  });

  it('a request is stale in an older term only (§5.1)', () => {
    expect([2, 3, 4].map((term) => FIGURE_2_RULES.isStale(term, 3))).toEqual([true, false, false]);
  });

  it('only a higher term is newer (§5.1)', () => {
    expect([2, 3, 4].map((term) => FIGURE_2_RULES.isNewer(term, 3))).toEqual([false, false, true]);
  });

  it('a reply counts only in the term of its request (§5.1)', () => {
    for (const path of ['/request_vote', '/append_entries'] as const) {
      const isCurrent = (term: number) => FIGURE_2_RULES.isCurrentReply(term, 3, path);
      expect([2, 3, 4].map(isCurrent)).toEqual([false, true, false]);
    }
  });

  it('a node votes for at most one candidate per term (§5.2)', () => {
    expect(FIGURE_2_RULES.mayVoteFor(null, 'S2')).toBe(true);
    expect(FIGURE_2_RULES.mayVoteFor('S2', 'S2')).toBe(true);
    expect(FIGURE_2_RULES.mayVoteFor('S3', 'S2')).toBe(false);
  });

  it('compares logs by the last term first, then by length (§5.4.1)', () => {
    const voter = { index: 5, term: 3 };
    expect(FIGURE_2_RULES.isUpToDate({ index: 5, term: 3 }, voter)).toBe(true);
    expect(FIGURE_2_RULES.isUpToDate({ index: 6, term: 3 }, voter)).toBe(true);
    expect(FIGURE_2_RULES.isUpToDate({ index: 1, term: 4 }, voter)).toBe(true);
    expect(FIGURE_2_RULES.isUpToDate({ index: 4, term: 3 }, voter)).toBe(false);
    expect(FIGURE_2_RULES.isUpToDate({ index: 99, term: 2 }, voter)).toBe(false);
  });

  it('logMatches returns false, and does not throw, for an index past the end (§5.3)', () => {
    const log = logOf(1, 1, 4);
    expect(FIGURE_2_RULES.logMatches(log, 0, 0)).toBe(true);
    expect(FIGURE_2_RULES.logMatches(log, 3, 4)).toBe(true);
    expect(FIGURE_2_RULES.logMatches(log, 3, 1)).toBe(false);
    expect(FIGURE_2_RULES.logMatches(log, 4, 4)).toBe(false);
    expect(FIGURE_2_RULES.logMatches(log, 99, 0)).toBe(false);
    expect(FIGURE_2_RULES.logMatches(logOf(), 1, 0)).toBe(false);
  });

  it.each([
    ['none where the request has no entries', 0, [], null],
    ['none where all that is mentioned agrees', 0, [1, 1], null],
    ['none in entries beyond the end', 3, [5, 5], null],
    ['the first one that differs', 1, [1, 3, 3], 3],
    ['at the very first entry', 0, [2], 1],
  ])('finds the conflict with 1,1,2: %s (§5.3)', (_, prevLogIndex, terms, conflict) => {
    expect(
      firstConflictIndex(logOf(1, 1, 2), prevLogIndex, entriesFrom(prevLogIndex + 1, ...terms)),
    ).toBe(conflict);
  });

  it.each([
    ['appends at the end', [1, 1], 2, [2, 2], [1, 1, 2, 2]],
    ['appends to an empty log', [], 0, [1, 2], [1, 2]],
    ['replaces from the conflict on', [1, 1, 1, 1], 1, [1, 2], [1, 1, 2]],
    ['replaces the whole log', [1, 1], 0, [3], [3]],
    ['keeps the tail where nothing differs', [1, 1, 1], 0, [1], [1, 1, 1]],
  ])('store %s (§5.3)', (_, before, prevLogIndex, sent, after) => {
    const log = FIGURE_2_RULES.store(
      logOf(...before),
      prevLogIndex,
      entriesFrom(prevLogIndex + 1, ...sent),
    );
    expect(termsOf(log)).toEqual(after);
  });

  it('followerCommit is limited by leaderCommit and the request, and never decreases (§5.3)', () => {
    const request = appendRequest({ prevLogIndex: 2, entries: entriesFrom(3, 1), leaderCommit: 5 });
    const log = logOf(1, 1, 1, 1, 1);
    expect(FIGURE_2_RULES.followerCommit(0, { ...request, leaderCommit: 2 }, log)).toBe(2);
    expect(FIGURE_2_RULES.followerCommit(0, request, log)).toBe(3);
    expect(FIGURE_2_RULES.followerCommit(4, request, log)).toBe(4);
  });

  it('matchAfter is the index of the request’s last entry (§5.3)', () => {
    const request = appendRequest({ prevLogIndex: 4, entries: entriesFrom(5, 1, 1) });
    expect(FIGURE_2_RULES.matchAfter(request)).toBe(6);
  });

  it('a current rejection lowers nextIndex by one or to the hinted length, but not below 1 (§5.3)', () => {
    const refusal = { term: 1, success: false, matchIndex: 0 };
    const next = (before: number, prevLogIndex: number, lastLogIndex?: number) =>
      FIGURE_2_RULES.isLateRejection(rejectedRequest(prevLogIndex), 5, before, 5)
        ? before
        : FIGURE_2_RULES.nextIndexAfterRejection(
            rejectedRequest(prevLogIndex),
            { ...refusal, ...(lastLogIndex !== undefined && { lastLogIndex }) },
            logOf(),
          );
    expect(next(6, 5)).toBe(5);
    expect(next(2, 1)).toBe(1);
    expect(next(1, 0)).toBe(1);
    expect(next(3, 8)).toBe(3);
    expect(next(6, 2)).toBe(6);
    // To the end of the follower's log if the rejection contains it, but never forward.
    expect(next(9, 8, 3)).toBe(4);
    expect(next(9, 8, 0)).toBe(1);
    expect(next(9, 8, 20)).toBe(8);
  });

  describe('a leader commits (§5.3, §5.4.2)', () => {
    const log = logOf(1, 2, 4, 4);
    it.each([
      ['what a majority of three holds', [4, 3, 0], 2, 3],
      ['what a majority of five holds', [4, 4, 3, 1, 0], 3, 3],
      ['the same in any order of the matchIndex values', [0, 4, 1, 3, 4], 3, 3],
      ['nothing that half of four hold', [4, 4, 0, 0], 3, 0],
      ['no entry of an older term', [4, 2, 2], 2, 0],
      ['nothing that it alone holds', [4, 0, 0], 2, 0],
    ])('%s', (_, matches, majority, to) => {
      expect(FIGURE_2_RULES.leaderCommit(0, matches, majority, log, 4)).toBe(to);
    });

    it('never less than before', () => {
      expect(FIGURE_2_RULES.leaderCommit(4, [4, 3, 3], 2, log, 4)).toBe(4);
    });
  });

  it('the election timeout is the random one (§5.2)', () => {
    expect(FIGURE_2_RULES.electionTimeout(231, 100)).toBe(231);
  });

  it('the heartbeat interval does not depend on the election timeout (§5.2)', () => {
    expect(FIGURE_2_RULES.heartbeatInterval(100, 237)).toBe(100);
  });

  it('a new leader starts a fresh timer (§5.2)', () => {
    const fresh = { deadline: 1050, duration: 50 };
    expect(FIGURE_2_RULES.leaderTimer(fresh, { deadline: 1190, duration: 200 })).toBe(fresh);
  });

  it('the term of a reply is adopted only if it is higher (§5.1)', () => {
    expect(
      [2, 3, 4].map((term) => FIGURE_2_RULES.replyHasNewerTerm(term, 3, '/request_vote')),
    ).toEqual([false, false, true]);
  });

  it('counts voters, not votes (§5.2)', () => {
    expect(FIGURE_2_RULES.countVote(['S1'], 'S2')).toEqual(['S1', 'S2']);
    expect(FIGURE_2_RULES.countVote(['S1', 'S2'], 'S2')).toEqual(['S1', 'S2']);
  });

  it('keeps the vote of a candidate that yields to the leader of its term (§5.2)', () => {
    expect(FIGURE_2_RULES.voteAfterYielding('S1')).toBe('S1');
  });

  it('only a granted vote resets the election timer (§5.2)', () => {
    expect([true, false].map((granted) => FIGURE_2_RULES.voteRestartsTimer(granted))).toEqual([
      true,
      false,
    ]);
  });

  it('AppendEntries resets the election timer unless it is from an older term (§5.2)', () => {
    for (const entries of [[], entriesFrom(1, 1)]) {
      expect(FIGURE_2_RULES.appendRestartsTimer(appendRequest({ term: 2, entries }), 2)).toBe(true);
      expect(FIGURE_2_RULES.appendRestartsTimer(appendRequest({ term: 1, entries }), 2)).toBe(
        false,
      );
    }
  });

  it('the consistency check always applies (§5.3)', () => {
    expect(FIGURE_2_RULES.isChecked()).toBe(true);
  });

  it('a heartbeat carries all entries that a follower lacks (§5.3)', () => {
    const missing = entriesFrom(3, 1, 2);
    expect(FIGURE_2_RULES.heartbeatEntries(missing)).toEqual(missing);
  });

  it('isSuccess returns the reply’s success field (§5.3)', () => {
    const results = [true, false].map((success) =>
      FIGURE_2_RULES.isSuccess({ term: 1, success, matchIndex: 0 }),
    );
    expect(results).toEqual([true, false]);
  });

  it('a leader forgets matchIndex when it steps down (Figure 2, “Reinitialized after election”)', () => {
    expect(FIGURE_2_RULES.matchIndexAfterStepDown({ S2: 5, S3: 4 })).toBeNull();
  });
});

describe('a restart (Figure 2, "Persistent state")', () => {
  const crashing = leaderWith({
    currentTerm: 7,
    log: logOf(1, 7),
    commitIndex: 2,
    lastApplied: 2,
  });

  it('keeps currentTerm, votedFor and log, and nothing else', () => {
    expect(FIGURE_2_RULES.stateAfterCrash(crashing)).toEqual(
      nodeWith({ currentTerm: 7, votedFor: 'S1', log: crashing.log, electionTimer: null }),
    );
  });

  it('forgets a candidacy', () => {
    const { candidacy, votedFor } = FIGURE_2_RULES.stateAfterCrash(candidateWith());
    expect({ candidacy, votedFor }).toEqual({ candidacy: null, votedFor: 'S1' });
  });

  it('keeps nothing at all with the memory-only preset', () => {
    expect(MEMORY_ONLY_RULES.stateAfterCrash(crashing)).toEqual(nodeWith({ electionTimer: null }));
  });
});
