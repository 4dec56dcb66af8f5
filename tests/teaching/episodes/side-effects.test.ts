import { describe, expect, it } from 'vitest';
import { findLatestAction } from '../../../src/teaching/episodes/latest-action.js';
import { findSideEffects } from '../../../src/teaching/episodes/side-effects.js';
import {
  crash,
  heal,
  isolate,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

/** The side effects of the last action, newest first. */
function effectsOf(...moves: Move[]) {
  const moment = playWithLeader(moves);
  return [...findSideEffects(moment, findLatestAction(moment))];
}

const summaryOf = (...moves: Move[]) =>
  effectsOf(...moves).map(({ node, kind }) => `${node} ${kind}`);

describe('The side effects of an action', () => {
  /** S1 is cut off with two writes, and S2 has committed another one in term 2. */
  const diverged = [isolate('S1'), write(1), write(2), timeOut('S2'), 50, write(3, 'S2'), 30];

  it('do not include what happened before it', () => {
    expect(effectsOf(write(1), 30, crash('S3'))).toEqual([]);
  });

  it('do not include the event at which the user acted', () => {
    expect(summaryOf(write(1), 20, crash('S3'))).toEqual([]);
    expect(summaryOf(write(1), 20, write(2))).toEqual([]);
    expect(summaryOf(timeOut('S2'), 10, crash('S2'), crash('S3'))).toEqual([]);
  });

  it('include a commit whose leader has crashed', () => {
    const moment = playWithLeader([write(1), 20, crash('S1')]);
    expect([...findSideEffects(moment, null)]).toMatchObject([{ kind: 'committed' }]);
  });

  it('name the last write of a commit', () => {
    expect(effectsOf(write(1), write(2), 100)[0]).toEqual({
      kind: 'committed',
      node: 'S1',
      index: 2,
      command: 'SET x = 2',
    });
  });

  it('of a timeout include a leader that steps down', () => {
    expect(effectsOf(timeOut('S2'), 25)).toEqual([
      { kind: 'stepped-down', node: 'S1', cause: 'higher-term' },
    ]);
  });

  it('include the uncommitted entries that the old leader deletes, but not that it caught up', () => {
    const effects = effectsOf(...diverged, heal, 200);
    expect(effects).toContainEqual({
      kind: 'deleted',
      node: 'S1',
      deletions: [
        {
          node: 'S1',
          first: { index: 1, term: 1, command: 'SET x = 1' },
          count: 2,
          isUncommitted: true,
          hadConflict: true,
        },
      ],
    });
    expect(effects.map(({ kind }) => kind)).not.toContain('caught-up');
  });

  it('name every server that deletes in one repair, also if the record come from a replay', () => {
    const split = [isolate('S1', 'S2'), write(1), 30, timeOut('S3'), 50];
    const moves = [...split, write(2, 'S3'), 30, heal, 300];
    const play = () => playWithLeader(moves, { nodes: 5 });
    const moment = { ...play(), record: play().record };
    const deleted = [...findSideEffects(moment, null)].find(({ kind }) => kind === 'deleted');
    expect(deleted).toMatchObject({ deletions: [{ node: 'S1' }, { node: 'S2' }] });
  });

  it('of a new leader’s first commit include the writes that are now lost', () => {
    expect(effectsOf(...diverged)).toContainEqual(
      expect.objectContaining({
        kind: 'older-writes',
        committed: [],
        lost: [expect.objectContaining({ index: 1 }), expect.objectContaining({ index: 2 })],
      }),
    );
  });

  it('of its first commit, and not of its second, include the earlier writes that are now committed', () => {
    const first = [write(1), 15, crash('S1'), timeOut('S2'), 50, write(2), 30];
    expect(effectsOf(...first)[0]).toMatchObject({
      kind: 'older-writes',
      committed: [{ index: 1, command: 'SET x = 1' }],
      lost: [],
    });
    expect(summaryOf(...first, write(3), 30)).toEqual(['S2 committed']);
  });

  it('of a restart include that the server has caught up', () => {
    expect(summaryOf(crash('S3'), write(1), 30, restart('S3'), 150)).toEqual(['S3 caught-up']);
  });

  it('include a leader’s search for the match only until the follower stores entries', () => {
    const behind = [crash('S3'), write(1), write(2), 100, restart('S3'), timeOut('S2')];
    expect(summaryOf(...behind, 45)).toContain('S2 searching');
    expect(summaryOf(...behind, 100)).not.toContain('S2 searching');
  });
});
