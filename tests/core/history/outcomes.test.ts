import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import {
  crash,
  heal,
  isolate,
  playWithLeader,
  restart,
  timeOut,
  write,
} from '../../support/short-runs.js';

const FIVE = { nodes: 5 };

/** The outcomes after the election of S1, with which every run here begins. */
const outcomesOf = ({ outcomes }: Moment) => [...outcomes.list].slice(1);
const kindsOf = (moment: Moment) => outcomesOf(moment).map(({ kind }) => kind);

describe('An election', () => {
  it('is won with the votes that the candidate counted', () => {
    expect([...playWithLeader([]).outcomes.list]).toMatchObject([
      { kind: 'won-election', at: 20, candidate: 'S1', term: 1, voters: ['S1', 'S2'] },
    ]);
  });

  it('is lost in the same way whether its timeout was forced or natural', () => {
    const behind = [crash('S3'), write(1), 30, crash('S1'), restart('S3')];
    const forced = outcomesOf(playWithLeader([...behind, timeOut('S3'), 10]))[1];
    // With some of these seeds, S3's timer runs out before S2's.
    const natural = [1, 2, 3, 4, 5]
      .map((seed) => outcomesOf(playWithLeader([...behind, 9100], { seed }))[1])
      .find((outcome) => outcome?.kind !== 'won-election');
    const loss = {
      candidate: 'S3',
      reason: 'log-behind',
      refusals: [{ voter: 'S2' }],
      absent: ['S1'],
    };
    expect([forced, natural]).toMatchObject([loss, loss]);
  });

  it('names a server that refuses after the loss is certain', () => {
    const moves = [crash('S5'), write(1), 30, restart('S5'), timeOut('S5'), 10];
    const loss = outcomesOf(playWithLeader(moves, FIVE)).at(-1);
    expect(loss).toMatchObject({ absent: [], refusals: { length: 4 } });
  });

  it('is split once no candidate of its term can win', () => {
    const moves = [crash('S1'), timeOut('S2'), timeOut('S3')];
    expect(kindsOf(playWithLeader([...moves, 9]))).toEqual([]);
    expect(outcomesOf(playWithLeader([...moves, 30]))).toMatchObject([
      { kind: 'split-election', at: 60, term: 2, candidates: ['S2', 'S3'] },
    ]);
  });

  it('is not split if the other votes were cast before the run began', () => {
    const voted = { currentTerm: 2, votedFor: 'S2', log: [] };
    const disks = [{ currentTerm: 1, votedFor: null, log: [] }, voted, voted];
    expect([...playWithLeader([], { disks }).outcomes.list]).toMatchObject([
      { kind: 'lost-election', candidate: 'S1', reason: 'already-voted' },
    ]);
  });

  it('has only the win as its outcome if a rival wins', () => {
    const moment = playWithLeader([timeOut('S2'), 1, timeOut('S3'), 50]);
    expect(kindsOf(moment)).toEqual(['step-down', 'won-election']);
  });

  it('is listed at most twice for a server that keeps failing', () => {
    const moment = playWithLeader([isolate('S3'), 40_000]);
    expect(outcomesOf(moment)).toMatchObject([
      { reason: 'no-majority', isRepeat: false },
      { reason: 'no-majority', isRepeat: true },
    ]);
  });
});

describe('A write', () => {
  it('is committed', () => {
    expect(outcomesOf(playWithLeader([write(1), 30]))).toMatchObject([
      { kind: 'committed-write', leader: 'S1', writes: [{ command: 'SET x = 1', index: 1 }] },
    ]);
  });

  it('is stuck once, and can then still be committed', () => {
    const moves = [write(1), crash('S2'), crash('S3'), isolate('S2'), heal, restart('S2'), 200];
    expect(kindsOf(playWithLeader(moves))).toEqual([
      'stuck-write',
      'log-repair',
      'committed-write',
    ]);
  });

  it('is lost only when a later leader commits an entry', () => {
    const moves = [isolate('S1'), write(1), write(2), timeOut('S2'), 50];
    expect(kindsOf(playWithLeader(moves))).not.toContain('lost-write');
    expect(outcomesOf(playWithLeader([...moves, write(3, 'S2'), 30])).at(-1)).toMatchObject({
      kind: 'lost-write',
      leader: 'S2',
      writes: [{ index: 1 }, { index: 2 }],
    });
  });

  it('has no outcome if it is an automatic request', () => {
    expect(kindsOf(playWithLeader([{ do: 'stream', to: 'leader', every: 20 }, 200]))).toEqual([]);
  });
});

describe('A log repair', () => {
  it('has one outcome for all followers that delete entries', () => {
    const diverged = [isolate('S1', 'S2'), write(1), 30, timeOut('S3'), 50, write(2, 'S3'), 30];
    const outcomes = outcomesOf(playWithLeader([...diverged, heal, 300], FIVE));
    expect(outcomes.filter(({ kind }) => kind === 'log-repair')).toMatchObject([
      { leader: 'S3', followers: ['S1', 'S2'], deletions: [{ node: 'S1' }, { node: 'S2' }] },
    ]);
  });

  it('has one outcome for followers that return one after the other', () => {
    const behind = [crash('S4'), crash('S5'), write(1), 30];
    const moment = playWithLeader([...behind, restart('S4'), 5, restart('S5'), 300], FIVE);
    expect(outcomesOf(moment).slice(1)).toMatchObject([{ followers: ['S4', 'S5'], deletions: [] }]);
  });

  it('does not include a write that was in flight during a fault', () => {
    expect(kindsOf(playWithLeader([write(1), crash('S3'), 100]))).toEqual(['committed-write']);
  });
});
