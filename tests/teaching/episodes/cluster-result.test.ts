import { describe, expect, it } from 'vitest';
import { findClusterResult } from '../../../src/teaching/episodes/cluster-result.js';
import {
  crash,
  cutOneWay,
  heal,
  isolate,
  playWithLeader,
  restart,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

/** Lets a server fail in elections that nobody hears of, and then crashes it. */
const fail = (node: string, times: number): Move[] => [
  isolate(node),
  ...Array.from({ length: times }, () => timeOut(node)),
  20,
  crash(node),
  heal,
];

const outcomeOf = (...moves: Move[]) => findClusterResult(playWithLeader(moves));

describe('There is no outcome', () => {
  it.each<[string, Move[]]>([
    ['after the first election', []],
    ['while nobody leads', [crash('S1')]],
    ['while the leader is cut off', [isolate('S1')]],
    ['while the leader replicates a write', [write(1), 5, crash('S3')]],
    ['while a higher term is about to depose the leader', [isolate('S3'), timeOut('S3'), 20, heal]],
  ])('%s', (_, moves) => {
    expect(outcomeOf(...moves)).toBeNull();
  });

  it('if a later leader has committed more, and then crashed', () => {
    const moves = [isolate('S1'), timeOut('S2'), 50, write(1, 'S2'), 30, crash('S2'), heal];
    expect(outcomeOf(...moves)).toBeNull();
  });
});

describe('A new leader', () => {
  it('takes over from the previous one, which is absent', () => {
    expect(outcomeOf(crash('S1'), timeOut('S2'), 50)).toMatchObject({
      kind: 'took-over',
      leader: 'S2',
      previousLeader: 'S1',
      present: ['S2', 'S3'],
      absent: ['S1'],
      deposed: null,
      count: 0,
      disruption: null,
    });
  });

  it('has a rival if the previous one is only cut off', () => {
    expect(outcomeOf(isolate('S1'), timeOut('S2'), 50)?.deposed).toBe('S1');
  });

  it.each([
    ['knows of a commit that a heartbeat has announced', 150, null],
    ['is unaware of a commit that only the old leader saw', 25, { index: 1, isForgotten: false }],
  ])('%s', (_, ms, unknownCommit) => {
    expect(outcomeOf(write(1), ms, crash('S1'), timeOut('S2'), 50)).toMatchObject({
      count: 1,
      unknownCommit,
      pending: null,
    });
  });

  it('inherits a write that nobody has marked as committed', () => {
    expect(outcomeOf(write(1), 15, crash('S1'), timeOut('S2'), 50)?.pending).toEqual({
      command: 'SET x = 1',
      index: 1,
      isCommitted: true,
    });
  });

  it('lacks a write that only the old leader has', () => {
    expect(outcomeOf(isolate('S1'), write(1), 20, timeOut('S2'), 50)?.dropped).toEqual([
      { index: 1, term: 1, command: 'SET x = 1' },
    ]);
  });

  it.each<[string, Move[], object | null]>([
    [
      'follows a disruption if one server timed out twice',
      [timeOut('S3'), timeOut('S3')],
      { disruptor: 'S3', deposed: 'S1' },
    ],
    ['follows no disruption if it timed out once', [timeOut('S3')], null],
    [
      'follows no disruption if another server timed out too',
      [timeOut('S3'), timeOut('S2'), timeOut('S3')],
      null,
    ],
  ])('%s', (_, timeouts, disruption) => {
    const splitUp: Move = { do: 'partition', groups: [['S1'], ['S2'], ['S3']] };
    const outcome = outcomeOf(splitUp, ...timeouts, 20, heal, 150);
    expect(outcome).toMatchObject({ kind: 'took-over', disruption });
  });

  it('blames the sender of the deposing message, and not a server that has crashed since it timed out', () => {
    const moves = [...fail('S5', 6), timeOut('S4'), 50, ...fail('S2', 2), restart('S5'), 300];
    const moment = playWithLeader([...moves, timeOut('S4'), 50], { nodes: 5 });
    expect(findClusterResult(moment)).toMatchObject({
      leader: 'S4',
      disruption: { disruptor: 'S5', deposed: 'S4' },
    });
  });

  it('blames the candidate whose term a follower has passed on to the old leader', () => {
    const moves = [...fail('S2', 1), cutOneWay('S3', 'S1'), timeOut('S3'), 11, crash('S3'), 100];
    expect(
      findClusterResult(playWithLeader([...moves, setTimer('S4', 100), 200], { nodes: 5 })),
    ).toMatchObject({ leader: 'S4', cause: { kind: 'failed-election', node: 'S3', leader: 'S1' } });
  });

  it('blames the candidate that reached the old leader, if two have failed in the same term', () => {
    const split: Move = { do: 'partition', groups: [['S1', 'S3'], ['S2'], ['S4', 'S5']] };
    const moves = [
      split,
      timeOut('S2'),
      timeOut('S3'),
      30,
      crash('S2'),
      crash('S3'),
      heal,
      setTimer('S4', 100),
      200,
      setTimer('S4', 100),
      200,
    ];
    expect(findClusterResult(playWithLeader(moves, { nodes: 5 }))).toMatchObject({
      leader: 'S4',
      cause: { kind: 'failed-election', node: 'S3', leader: 'S1' },
    });
  });
});

describe('A leader that survives an action', () => {
  const missedWrite = [crash('S3'), write(1), 30];

  it('goes on without a crashed follower', () => {
    expect(outcomeOf(crash('S3'))).toMatchObject({
      kind: 'still-leads',
      present: ['S1', 'S2'],
      absent: ['S3'],
      behind: [],
      unmarked: null,
    });
  });

  it('has a follower that is behind after its restart', () => {
    expect(outcomeOf(...missedWrite, restart('S3'))).toMatchObject({
      behind: ['S3'],
      caughtUp: [],
    });
  });

  it('has a follower that has caught up after the next heartbeat', () => {
    expect(outcomeOf(...missedWrite, restart('S3'), 150)).toMatchObject({
      behind: [],
      caughtUp: ['S3'],
    });
  });

  it('has no follower that caught up if the restarted one missed nothing', () => {
    expect(outcomeOf(crash('S3'), 30, restart('S3'), 150)).toMatchObject({ caughtUp: [] });
  });
});
