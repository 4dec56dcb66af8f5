import { describe, expect, it } from 'vitest';
import { addFactToVoteHistory, type VoteHistory } from '../../../src/core/history/vote-history.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { firstLeaderMoment } from '../../support/moments.js';

const electionStarted = (node: string, term: number): Fact => ({
  kind: 'election-started',
  rule: 'followers-2',
  node,
  term,
  before: term - 1,
  waited: 200,
  asked: 2,
});
const voteGranted = (node: string, candidate: string, term: number): Fact => ({
  kind: 'vote-granted',
  rule: 'request-vote-2',
  node,
  candidate,
  term,
  votedFor: null,
  restartsTimer: true,
});
const voteRejected = (node: string, candidate: string, term: number): Fact => ({
  kind: 'vote-refused',
  rule: 'request-vote-2',
  reason: 'already-voted',
  node,
  candidate,
  term,
  votedFor: node,
});
const voteCounted = (node: string, voter: string, term: number, granted = true): Fact => ({
  kind: 'vote-counted',
  rule: 'candidates-2',
  node,
  voter,
  granted,
  term,
  votes: 2,
  needed: 2,
  again: false,
});
const becameLeader = (node: string, term: number): Fact => ({
  kind: 'became-leader',
  rule: 'candidates-2',
  node,
  term,
  votes: 2,
  clusterSize: 3,
  remembers: false,
});

/** The votes after these facts, one per ms from 0 on. */
function votesAfter(...facts: readonly Fact[]): VoteHistory {
  return facts.reduce(
    (votes, fact, at) => addFactToVoteHistory(votes, fact, at),
    PersistentList.empty as VoteHistory,
  );
}

/** The votes of the latest term, as `voter>candidate: state`. */
function ballots(votes: VoteHistory): readonly string[] {
  return (votes.last()?.ballots ?? []).map(
    ({ voter, candidate, state }) => `${voter}>${candidate}: ${state}`,
  );
}

describe('the votes of a term (§5.2)', () => {
  it('begin with the candidate’s own vote, already counted', () => {
    const votes = votesAfter(electionStarted('S1', 1));
    expect([...votes]).toEqual([
      {
        term: 1,
        leader: null,
        ballots: [{ voter: 'S1', candidate: 'S1', state: 'counted', at: 0 }],
      },
    ]);
  });

  it('show a vote in flight as granted', () => {
    expect(ballots(votesAfter(electionStarted('S1', 1), voteGranted('S2', 'S1', 1)))).toEqual([
      'S1>S1: counted',
      'S2>S1: granted',
    ]);
  });

  it('show a vote as counted, with its time, once it arrives', () => {
    const votes = votesAfter(
      electionStarted('S1', 1),
      voteGranted('S2', 'S1', 1),
      voteCounted('S1', 'S2', 1),
    );
    expect(ballots(votes)).toEqual(['S1>S1: counted', 'S2>S1: counted']);
    expect(votes.last()?.ballots[1]?.at).toBe(2);
  });

  it('keep a vote counted when the request is duplicated', () => {
    const votes = votesAfter(
      electionStarted('S1', 1),
      voteGranted('S2', 'S1', 1),
      voteCounted('S1', 'S2', 1),
      voteGranted('S2', 'S1', 1),
    );
    expect(ballots(votes)).toEqual(['S1>S1: counted', 'S2>S1: counted']);
  });

  it('show a repeated rejection only once', () => {
    const votes = votesAfter(
      electionStarted('S1', 1),
      voteRejected('S2', 'S1', 1),
      voteRejected('S2', 'S1', 1),
      voteCounted('S1', 'S2', 1, false),
    );
    expect(ballots(votes)).toEqual(['S1>S1: counted', 'S2>S1: refused']);
  });

  it('name the winner', () => {
    const votes = votesAfter(
      electionStarted('S1', 1),
      voteCounted('S1', 'S2', 1),
      becameLeader('S1', 1),
    );
    expect(votes.last()?.leader).toBe('S1');
  });

  it('have no winner after a split vote', () => {
    const votes = votesAfter(
      electionStarted('S1', 1),
      electionStarted('S2', 1),
      voteRejected('S1', 'S2', 1),
      voteRejected('S2', 'S1', 1),
    );
    expect(ballots(votes)).toEqual([
      'S1>S1: counted',
      'S2>S2: counted',
      'S1>S2: refused',
      'S2>S1: refused',
    ]);
    expect(votes.last()?.leader).toBeNull();
  });

  it('stay sorted by term when a vote from an old term comes late', () => {
    const votes = votesAfter(
      electionStarted('S1', 2),
      electionStarted('S3', 5),
      voteGranted('S2', 'S1', 2),
      voteRejected('S2', 'S4', 3),
      voteRejected('S2', 'S4', 1),
    );
    expect([...votes].map(({ term }) => term)).toEqual([1, 2, 3, 5]);
    expect(votes.at(2).ballots.map(({ voter }) => voter)).toEqual(['S1', 'S2']);
  });

  it('are unchanged by facts that are not about votes', () => {
    const before = votesAfter(electionStarted('S1', 1));
    const heartbeat: Fact = { kind: 'heartbeat-sent', rule: 'leaders-1', node: 'S1', term: 1 };
    expect(addFactToVoteHistory(before, heartbeat, 9)).toBe(before);
  });

  it('include a majority of counted votes for the leader of a simulated run', () => {
    const moment = firstLeaderMoment();
    const { leader, ballots: cast } = moment.votes.at(1);
    const counted = cast.filter(
      ({ state, candidate }) => state === 'counted' && candidate === leader,
    );
    expect(counted).toHaveLength(2);
  });
});
