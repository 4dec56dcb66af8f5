import { describe, expect, it } from 'vitest';
import { isAtRest } from '../../../src/core/history/quiet-future.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import {
  crash,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import { isAtNews } from '../../../src/core/history/activity.js';
import { momentFromNextWorld } from '../../../src/core/history/moment.js';

const stretchesOf = (moves: readonly Move[], origin?: Partial<Origin>) => [
  ...playWithLeader(moves, origin).activity.quietStretches,
];
const cut = (to: string) => ({ do: 'cut', from: 'S3', to }) as const;

const TIMEOUTS = { settings: { electionTimeout: [200, 200] } } as const;

describe('A quiet stretch', () => {
  it('begins one heartbeat interval after the last news', () => {
    expect(stretchesOf([79])).toEqual([]);
    expect(stretchesOf([80])).toEqual([{ newsAt: 30, from: 130, causeAt: Infinity, to: Infinity }]);
  });

  it('ends with an action, and is dropped if it has no length', () => {
    expect(stretchesOf([80, write(1)])).toEqual([]);
    expect(stretchesOf([81, write(1)])).toEqual([{ newsAt: 30, from: 130, causeAt: 131, to: 131 }]);
  });

  it('does not begin while an election timer runs out', () => {
    expect(stretchesOf([isolate('S3'), 4000])).toEqual([]);
  });

  it('begins without any event if all servers are down', () => {
    expect(stretchesOf(['S1', 'S2', 'S3'].map(crash))).toMatchObject([{ from: 150 }]);
  });

  it('covers entries that are sent to a crashed server again', () => {
    expect(stretchesOf([crash('S3'), write(1), 3000])).toMatchObject([{ from: 230, to: Infinity }]);
  });

  it('covers the elections of a cut-off server from the third on', () => {
    expect(stretchesOf([isolate('S3'), 3000], TIMEOUTS)).toMatchObject([
      { newsAt: 430, to: Infinity },
    ]);
  });

  it('covers rejections that are repeated because their replies are lost', () => {
    const moment = playWithLeader([cut('S1'), cut('S2'), timeOut('S3'), 3000], TIMEOUTS);
    expect([...moment.feed].filter(({ fact }) => fact.kind === 'append-refused')).toHaveLength(30);
    expect(moment.activity.newsAt).toBe(250);
  });

  it('ends when a client gives up', () => {
    const stretches = stretchesOf([crash('S2'), crash('S3'), write(1), 3000]);
    expect(stretches.map(({ causeAt }) => causeAt)).toEqual([1050, Infinity]);
  });

  it('records when the timer was set whose expiry ends it', () => {
    const lossy = { do: 'configure', settings: { loss: 0.1 } } as const;
    const stretches = stretchesOf([lossy, 9000], { settings: { electionTimeout: [250, 250] } });
    expect(stretches.map(({ causeAt, to }) => to - causeAt)).toContain(250);
  });
});

it('An active period lasts from the sending of the cause to the arrival of the effects', () => {
  expect([...playWithLeader([write(1), 500]).activity.periods]).toMatchObject([
    { from: 0, to: 40 },
    { from: 50, to: 70 },
    { from: 120, to: 140 },
  ]);
});

it.each<[string, readonly Move[], Partial<Origin>, boolean]>([
  ['only heartbeats', [], {}, true],
  ['a crashed follower', [crash('S2')], {}, true],
  ['a cut-off follower', [isolate('S2'), 2000], TIMEOUTS, false],
  ['a client that waits', [crash('S2'), crash('S3'), write(1)], {}, false],

  ['rare automatic requests', [{ do: 'stream', to: 'S1', every: 10_000 }], TIMEOUTS, false],
  ['rare losses', [], { settings: { loss: 0.001 } }, false],
  ['a timeout close to the heartbeats', [], { settings: { electionTimeout: [119, 9000] } }, false],
])('A cluster with %s is at rest, or not', (_, moves, origin, expected) => {
  expect(isAtRest(playWithLeader([...moves, 300], origin))).toBe(expected);
});

it('A cluster is not at rest while its script has a command left', () => {
  const agenda = [{ at: 99_000, command: crash('S1') }];
  expect([[], agenda].map((one) => isAtRest(playMoves([9500], { agenda: one })))).toEqual([
    true,
    false,
  ]);
});

it.each([
  [{}, false],
  [{ leadership: null }, true],
  [{ commitIndex: 0 }, true],
])('A real server that changes %o without a fact is news: %s', (change, isNews) => {
  const { world, ...rest } = playWithLeader([write(1), 500]);
  const leader = world.servers[0]!;
  const servers = world.servers.with(0, { ...leader, node: { ...leader.node, ...change } });
  const event = { kind: 'timer', node: 'S1', facts: [] } as const;
  const next = { ...world, servers, event, events: world.events + 1 };
  expect(isAtNews(momentFromNextWorld({ ...rest, world, isObserved: true }, next))).toBe(isNews);
});

it('A follower that stores an entry is news, and one that gets it again is not', () => {
  const start = [cut('S1'), crash('S2'), write(1)];
  expect([10, 280].map((ms) => playWithLeader([...start, ms]).activity.newsAt)).toEqual([60, 60]);
});

const periodsOf = (...moves: Move[]) => playWithLeader(moves).activity.periods.slice(2);

describe('An active period', () => {
  it.each([write(2), timeOut('S2')])('is followed at once by another for %j', (move) => {
    expect(periodsOf(write(1), 5, move)).toMatchObject([{ from: 50 }, { from: 55 }]);
  });

  it('includes other news up to its very end', () => {
    expect(periodsOf(write(1), 5, crash('S3'))).toMatchObject([{ from: 50, to: 60 }]);
    expect(periodsOf(crash('S2'), crash('S3'))).toMatchObject([{ from: 50, to: 50 }]);
  });

  it('does not wait for heartbeats that were already in flight', () => {
    expect(periodsOf(75, cut('S2'))).toMatchObject([{ from: 125, to: 125 }]);
  });

  it('delays a quiet stretch until its slowest message arrives', () => {
    const slow = { do: 'link', from: 'S1', to: 'S3', latency: [400, 400], loss: null } as const;
    expect(stretchesOf([slow, crash('S2'), crash('S3'), write(1)])).toMatchObject([{ from: 450 }]);
  });
});

it('A run does not begin with news, but its first action is news', () => {
  expect([[], [crash('S1')]].map((moves) => isAtNews(playMoves(moves)))).toEqual([false, true]);
});

it('The election timer of a frozen server does not prevent a quiet stretch', () => {
  expect(stretchesOf([{ do: 'freeze', node: 'S3' }, 300])).toMatchObject([{ to: Infinity }]);
});

it('A run repeats itself from the first timer after the news', () => {
  expect(playWithLeader([isolate('S3'), 300]).activity.repeatedAt).toBe(120);
  expect(playWithLeader([]).activity.repeatedAt).toBe(Infinity);
});

it('Failed elections are still counted when they are no news', () => {
  expect(playWithLeader([isolate('S3'), 800], TIMEOUTS).activity.repetitions.elections['S3']).toBe(
    4,
  );
});
