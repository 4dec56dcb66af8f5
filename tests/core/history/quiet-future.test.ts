import { describe, expect, it } from 'vitest';
import { nextMoment } from '../../../src/core/history/moment.js';
import {
  isAtRest,
  lookaheadEndOf,
  playWhileQuiet,
} from '../../../src/core/history/quiet-future.js';
import { crash, isolate, playMoves, playWithLeader, setTimer } from '../../support/short-runs.js';

/** The shortest timeout that heartbeats are sure to reset in time. */
const TIMEOUTS = { settings: { electionTimeout: [120, 120] } } as const;

describe('Looking ahead', () => {
  it('covers two timeouts of a call and the longest election timeout', () => {
    expect(lookaheadEndOf(playMoves([]).world)).toBe(2000 + 9000);
  });

  it('includes the events of its last millisecond', () => {
    const start = playWithLeader([70], TIMEOUTS);
    expect(playWhileQuiet(start, nextMoment)?.world.time).toBe(120 + 2120);
  });

  it('stops at an election that is no news', () => {
    expect(playWhileQuiet(playWithLeader([isolate('S3'), 500], TIMEOUTS), nextMoment)).toBeNull();
  });
});

describe('A cluster', () => {
  it('is at rest if all servers are down', () => {
    expect(isAtRest(playMoves(['S1', 'S2', 'S3'].map(crash)))).toBe(true);
  });

  it('is at rest with a heartbeat in flight, unless the heartbeat is late', () => {
    const { world, ...rest } = playWithLeader([170], TIMEOUTS);
    const withDelay = (ms: number) => {
      const exchanges = world.exchanges.map((one) =>
        one.to === 'S2' ? { ...one, arrivesAt: one.arrivesAt + ms } : one,
      );
      return { ...rest, world: { ...world, exchanges } };
    };
    expect([0, 1].map(withDelay).map(isAtRest)).toEqual([true, false]);
  });

  it('is at rest while messages wait for a frozen follower', () => {
    expect(isAtRest(playWithLeader([{ do: 'freeze', node: 'S3' }, 200], TIMEOUTS))).toBe(true);
  });

  it.each([0, 500])(
    'is not at rest if a server that was cut off %i ms ago will time out much later',
    (ms) => {
      const { world, ...rest } = playWithLeader([isolate('S3'), ms], TIMEOUTS);
      const server = world.servers[2]!;
      const node = { ...server.node, electionTimer: { deadline: 99_000, duration: 99_000 } };
      const servers = world.servers.with(2, { ...server, node });
      expect(isAtRest({ ...rest, world: { ...world, servers } })).toBe(false);
    },
  );

  it('is not at rest without a leader, however far ahead the timers are set', () => {
    const timers = ['S2', 'S3'].map((id) => setTimer(id, 60_000));
    expect(isAtRest(playWithLeader([crash('S1'), ...timers, 500], TIMEOUTS))).toBe(false);
  });

  it('is not at rest with random faults, however rare', () => {
    expect(isAtRest(playWithLeader([{ do: 'weather', strength: 0.01 }], TIMEOUTS))).toBe(false);
  });

  it('is not at rest while the leader waits for a new server to catch up', () => {
    const origin = {
      ...TIMEOUTS,
      capabilities: ['no-op', 'joint-consensus', 'learners'],
      members: ['S1', 'S2'],
    } as const;
    const add = { do: 'reconfigure', voters: ['S1', 'S2', 'S3'] } as const;
    expect(isAtRest(playWithLeader([crash('S3'), add, 300], origin))).toBe(false);
  });
});
