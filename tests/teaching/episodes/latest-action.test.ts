import { describe, expect, it } from 'vitest';
import { findLatestAction } from '../../../src/teaching/episodes/latest-action.js';
import {
  crash,
  isolate,
  playMoves,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const actionOf = (...moves: Move[]) => findLatestAction(playWithLeader(moves, { nodes: 5 }));

describe('The latest action', () => {
  it('is missing before anything has happened', () => {
    expect(findLatestAction(playMoves([]))).toBeNull();
  });

  it.each<[string, Move[], number]>([
    ['crashes 20 ms apart', [crash('S4'), 20, crash('S5')], 2],
    ['crashes 21 ms apart', [crash('S4'), 21, crash('S5')], 1],
    ['a crash and a restart', [crash('S4'), restart('S4')], 1],
    ['writes far apart that cannot be committed', [isolate('S1'), write(1), 200, write(2)], 2],
    ['writes with a commit in between', [write(1), 20, write(2)], 1],
    ['writes to different servers', [write(1, 'S1'), write(2, 'S2')], 1],
  ])('counts the repeats of %s', (_, moves, repeats) => {
    expect(actionOf(...moves)?.repeats).toHaveLength(repeats);
  });

  it.each<[string, Move[], string | null]>([
    ['crashes the leader', [crash('S1')], 'S1'],
    ['freezes the leader', [{ do: 'freeze', node: 'S1' }], 'S1'],
    ['cuts off the leader', [isolate('S1')], 'S1'],
    ['crashes a follower', [crash('S2')], null],
    ['freezes a follower', [{ do: 'freeze', node: 'S2' }], null],
    ['cuts off the leader with a follower', [isolate('S1', 'S2')], 'S1'],
    ['cuts off two followers', [isolate('S2', 'S3')], null],
    ['crashes the leader and a follower', [crash('S2'), crash('S1')], null],
    [
      'crashes a leader that has been replaced',
      [isolate('S1'), timeOut('S2'), 50, crash('S1')],
      null,
    ],
  ])('names the leader only if a single action hit it: it %s', (_, moves, leader) => {
    expect(actionOf(...moves)?.leader).toBe(leader);
  });

  it.each<[string, Move[], boolean]>([
    ['a write before its commit', [write(1), 19], false],
    ['a write after its commit', [write(1), 20], true],
    ['a write of which only an earlier one is committed', [write(1), 15, write(2), 10], false],
    ['a timeout before the win', [timeOut('S2'), 19], false],
    ['a timeout after the win', [timeOut('S2'), 20], true],
  ])('is settled by a result: %s', (_, moves, isSettled) => {
    expect(actionOf(...moves)?.isSettled).toBe(isSettled);
  });

  it.each([
    [5, null],
    [10, 'S1'],
  ])(
    'knows %i ms after a write to a follower that the leader that took it is %j',
    (ms, takenBy) => {
      expect(actionOf(write(1, 'S2'), ms)?.request).toEqual({
        command: 'SET x = 1',
        key: null,
        isStuck: false,
        takenBy,
      });
    },
  );
});
