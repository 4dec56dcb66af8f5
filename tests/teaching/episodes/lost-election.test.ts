import { failureStands } from '../../../src/core/history/record/standing-failures.js';
import { findTermVotes } from '../../../src/core/history/vote-history.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { describe, expect, it } from 'vitest';
import { findLeader } from '../../../src/core/simulation/world.js';
import {
  findElectionResultEvent,
  findLostElection,
} from '../../../src/teaching/episodes/lost-election.js';
import { playUntil } from '../../support/moments.js';
import {
  crash,
  heal,
  isolate,
  playWithLeader,
  restart,
  timeOut,
  write,
  setTimer,
  type Move,
} from '../../support/short-runs.js';

/** S3 lacks a committed write, and has just come back. */
const BEHIND = [crash('S3'), write(1), 30, restart('S3')];
const PRE_VOTE = { capabilities: ['pre-vote'] } as const;

describe('An election', () => {
  it('is lost once both voters have refused for the candidate’s log', () => {
    expect(findLostElection(playWithLeader([...BEHIND, timeOut('S3'), 9]))).toBeNull();
    expect(findLostElection(playWithLeader([...BEHIND, timeOut('S3'), 10]))).toMatchObject({
      candidate: 'S3',
      term: 2,
      reason: 'log-behind',
      refusals: [{ voter: 'S1' }, { voter: 'S2' }],
      leader: null,
      isPreVote: false,
    });
  });

  it('is lost at once without a majority, while the leader goes on', () => {
    expect(findLostElection(playWithLeader([isolate('S3'), 1, timeOut('S3')]))).toMatchObject({
      reason: 'no-majority',
      leader: 'S1',
    });
  });

  it('is lost as a pre-vote, while the leader goes on', () => {
    const moves = [...BEHIND, 1, timeOut('S3'), 30];
    expect(findLostElection(playWithLeader(moves, PRE_VOTE))).toMatchObject({
      isPreVote: true,
      leader: 'S1',
    });
  });

  it.each<[string, Move[]]>([
    ['if it is won', [timeOut('S2'), 30]],
    ['after another action', [isolate('S3'), 1, timeOut('S3'), 15, heal]],
    ['after a commit', [isolate('S3'), write(1), 1, timeOut('S3'), 30]],
  ])('is not reported %s', (_, moves) => {
    expect(findLostElection(playWithLeader(moves))).toBeNull();
  });

  it('is no longer reported once another server wins a later term', () => {
    const lost = playWithLeader([...BEHIND, timeOut('S3'), 30], {
      settings: { electionTimeout: [150, 300] },
    });
    expect(findLostElection(lost)).not.toBeNull();
    expect(findLostElection(playUntil(lost, ({ world }) => findLeader(world) !== null))).toBeNull();
  });

  it.each([
    [50, 'S3'],
    [51, undefined],
  ])('keeps the title only briefly if another begins %i ms after the loss', (ms, candidate) => {
    const lost = playWithLeader([...BEHIND, setTimer('S2', 10 + ms), timeOut('S3'), 10 + ms]);
    expect(lost.record.elections.last()?.fact.node).toBe('S2');
    expect(findLostElection(lost)?.candidate).toBe(candidate);
  });

  it('stands only while its candidate lacks the majority', () => {
    const stalled = playWithLeader([isolate('S3'), 1, timeOut('S3')]);
    const loss = findLostElection(stalled)!;
    const stands = ({ votes, world }: Moment) =>
      failureStands(loss, findTermVotes(votes, loss.term), world);
    expect(stands(stalled)).toBe(true);
    expect(stands(playWithLeader([isolate('S3'), 1, timeOut('S3'), heal]))).toBe(false);
  });

  it('is not reported under edited rules', () => {
    const edits = { 'next-index': '1' };
    expect(
      findLostElection(playWithLeader([isolate('S3'), 1, timeOut('S3')], { edits })),
    ).toBeNull();
  });
});

describe('The event with the result of a forced election', () => {
  it.each<[string, Move[], number]>([
    ['is the first vote that comes back, after two requests', [], 3],
    ['is the second refusal', BEHIND, 2],
  ])('%s', (_, moves, eventsLater) => {
    const timedOut = playWithLeader([...moves, 5, timeOut('S3')]);
    expect(findElectionResultEvent(timedOut, 'S3')).toBe(timedOut.world.events + eventsLater);
  });
});
