import { listOpenWrites } from '../../../../src/core/history/record/run-record.js';
import { describe, expect, it } from 'vitest';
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
import { deaf, kindsOf, mute, outcomesOf } from './examples.js';

describe('A write', () => {
  it('is not lost when the write before it is committed', () => {
    expect(kindsOf(playWithLeader([write(1), 5, write(2), 60]))).toEqual([
      'committed-write',
      'committed-write',
    ]);
  });

  it.each([
    ['no-majority', mute('S1')],
    ['no-replies', deaf('S1')],
  ])('is stuck with the reason %s', (reason, cuts) => {
    expect(outcomesOf(playWithLeader([write(1), write(2), ...cuts]))).toMatchObject([
      { kind: 'stuck-write', leader: 'S1', reason, writes: [{ index: 1 }, { index: 2 }] },
    ]);
  });

  it('is no longer stuck after a repair, and is stuck again at the next cut', () => {
    const moves = [isolate('S1'), write(1), heal];
    expect(listOpenWrites(playWithLeader(moves).record)).toMatchObject([{ stuckBy: null }]);
    expect(kindsOf(playWithLeader([...moves, isolate('S1')]))).toEqual([
      'stuck-write',
      'stuck-write',
    ]);
  });

  it('is no longer stuck once its leader has stepped down', () => {
    const moment = playWithLeader([...mute('S1'), write(1), timeOut('S2'), 10]);
    expect(listOpenWrites(moment.record)).toMatchObject([{ stuckBy: null }]);
  });

  it('is not stuck at a leader that has crashed', () => {
    expect(kindsOf(playWithLeader([write(1), crash('S1')]))).toEqual([]);
  });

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
    expect(outcomesOf(playWithLeader([...moves, write(3, 'S2'), 30])).at(-2)).toMatchObject({
      kind: 'lost-write',
      leader: 'S2',
      writes: [{ index: 1 }, { index: 2 }],
    });
  });

  it('has no outcome if it is an automatic request', () => {
    expect(kindsOf(playWithLeader([{ do: 'stream', to: 'leader', every: 20 }, 200]))).toEqual([]);
  });

  it('is committed at once by a single server', () => {
    expect(outcomesOf(playWithLeader([write(1)], { nodes: 1 }))).toMatchObject([
      { kind: 'committed-write', at: 50 },
    ]);
  });

  it('is reported once when it gets stuck behind another write', () => {
    const moves = [isolate('S1'), write(1), write(2), crash('S3')];
    expect(outcomesOf(playWithLeader(moves))).toMatchObject([
      { writes: [{ index: 1 }] },
      { writes: [{ index: 2 }] },
    ]);
  });

  it('is not stuck if the replies that commit it are on their way', () => {
    const moves = [write(1), 15, write(2), ...mute('S1'), 10];
    expect(outcomesOf(playWithLeader(moves))).toMatchObject([
      { kind: 'stuck-write', writes: [{ index: 2 }] },
      { kind: 'committed-write', writes: [{ index: 1 }] },
    ]);
  });

  it.each<[string, Move[]]>([
    ['is frozen', [{ do: 'freeze', node: 'S1' }]],
    ['has restarted as a follower', [crash('S1'), isolate('S1'), restart('S1')]],
    ['now leads a later term', [crash('S1'), restart('S1'), timeOut('S1'), 20, isolate('S1')]],
  ])('is not stuck at a server that %s', (_, moves) => {
    expect(kindsOf(playWithLeader([write(1), ...moves]))).not.toContain('stuck-write');
  });
});

it('A write counts as committed if a frozen follower forwards it after its client has given up', () => {
  const moves: Move[] = [{ do: 'freeze', node: 'S2' }, write(1, 'S2'), 1100, write(2), 50];
  const { record } = playWithLeader([...moves, { do: 'thaw', node: 'S2' }, 100]);
  expect([...record.unanswered.results]).toMatchObject([
    { call: { request: { command: 'SET x = 1' } }, result: 'committed-write' },
  ]);
});

it('A write is not committed by a rival that has stored another command in the same term', () => {
  const bug: Move = { do: 'mistake', mistake: 'candidate-keeps-term', node: null };
  const forget = [{ do: 'wipe', node: 'S3' } as const, restart('S3')];
  const rivals = [bug, timeOut('S1'), 21, isolate('S1'), ...forget, timeOut('S2'), 30];
  const outcomes = outcomesOf(playMoves([...rivals, write(1, 'S1'), write(2, 'S2'), 50]));
  expect(outcomes.filter(({ kind }) => kind === 'committed-write')).toMatchObject([
    { writes: [{ command: 'SET x = 2' }] },
  ]);
});

it('A write knows its request, and whether the write before it was still open', () => {
  const commits = outcomesOf(playWithLeader([write(1), 5, write(2), 50, write(3), 50]));
  expect(commits.flatMap((one) => ('writes' in one ? one.writes : []))).toMatchObject([
    { start: { at: 50, fact: { kind: 'client-asked' } }, isOverlapping: false },
    { start: { at: 55 }, isOverlapping: true },
    { isOverlapping: false },
  ]);
});

it('Only the writes whose replies are not yet on their way get stuck', () => {
  const moment = playWithLeader([write(1), 15, write(2), write(3), crash('S2'), crash('S3')]);
  expect(listOpenWrites(moment.record).map(({ stuckBy }) => stuckBy)).toEqual([
    null,
    'no-majority',
    'no-majority',
  ]);
  expect(outcomesOf(moment)).toMatchObject([
    { kind: 'stuck-write', writes: [{ index: 2 }, { index: 3 }] },
  ]);
});
