import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../../src/core/history/moment.js';
import { repairsSince } from '../../../../src/core/history/record/run-record.js';
import {
  crash,
  heal,
  isolate,
  playMoves,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';
import { FIVE, kindsOf, missWrite, outcomesOf, slow } from './examples.js';

const repairsOf = ({ record }: Moment) => repairsSince(record, 0);

/** S3 misses the first write because one message is dropped, so no crash or cut reveals the gap. */
function lostAppend(): Move[] {
  const toS3 = playWithLeader([write(1)]).world.exchanges.filter(({ to }) => to === 'S3');
  return [write(1), ...toS3.map(({ id }): Move => ({ do: 'drop', exchange: id })), 30];
}

describe('A log repair', () => {
  it('has one outcome for all followers that delete entries', () => {
    const diverged = [isolate('S1', 'S2'), write(1), 30, timeOut('S3'), 50, write(2, 'S3'), 30];
    const record = outcomesOf(playWithLeader([...diverged, heal, 300], FIVE));
    expect(record.filter(({ kind }) => kind === 'log-repair')).toMatchObject([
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

  it('does not include an entry that is only sent again', () => {
    expect(repairsOf(playWithLeader([...lostAppend(), 500]))).toEqual([]);
  });

  it('begins when a new leader has an entry that a follower lacks', () => {
    const moves = [...lostAppend(), timeOut('S2'), 20];
    expect(playWithLeader(moves).record.openRepairs).toMatchObject([
      { follower: 'S3', hasStored: false },
    ]);
    const { record } = playWithLeader([...moves, 300]);
    expect(repairsSince(record, 0)).toMatchObject([{ leader: 'S2', followers: ['S3'] }]);
    expect(record.openRepairs).toEqual([]);
  });

  it('begins when a follower rejects entries, and includes only that follower', () => {
    const empty = { currentTerm: 1, votedFor: 'S1', log: [] };
    const full = { ...empty, log: [{ term: 1, command: 'SET x = 1' }] };
    const moment = playMoves([write(2), 300], { leader: 'S1', disks: [full, empty, full] });
    expect(repairsOf(moment)).toMatchObject([{ followers: ['S2'] }]);
  });

  it('can consist of a snapshot', () => {
    const moves: Move[] = [...lostAppend(), { do: 'compact', node: 'S1' }, 500];
    expect(repairsOf(playWithLeader(moves, { capabilities: ['snapshots'] }))).toMatchObject([
      { followers: ['S3'], deletions: [] },
    ]);
  });

  it('ends with a snapshot that also contains later writes', () => {
    const moves: Move[] = [...missWrite('S3'), write(2), 25, { do: 'compact', node: 'S1' }, 500];
    expect(repairsOf(playWithLeader(moves, { capabilities: ['snapshots'] }))).toMatchObject([
      { followers: ['S3'] },
    ]);
  });

  it('begins when a follower deletes an entry beyond the end of the new leader’s log', () => {
    const moves = [isolate('S1'), write(1), timeOut('S2'), 50, heal, 300];
    expect(repairsOf(playWithLeader(moves))).toEqual([]);
    expect(repairsOf(playWithLeader([...moves, write(2), 10]))).toMatchObject([
      { followers: ['S1'], deletions: [{ node: 'S1' }] },
    ]);
  });

  it('is dropped if the follower crashes again', () => {
    const moment = playWithLeader([...missWrite('S3'), crash('S3')]);
    expect(repairsOf(moment)).toEqual([]);
    expect(moment.record.openRepairs).toEqual([]);
  });

  it('leaves out a repaired follower that crashes before the others are done', () => {
    const moves = [slow('S1', 'S5'), ...missWrite('S4', 'S5'), 160];
    expect(playWithLeader(moves, FIVE).record.openRepairs).toMatchObject([
      { hasStored: true },
      { hasStored: false },
    ]);
    expect(repairsOf(playWithLeader([...moves, crash('S4'), 300], FIVE))).toMatchObject([
      { followers: ['S5'] },
    ]);
  });
});
