import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import {
  crash,
  playMoves,
  playWithLeader,
  restart,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const nodesOf = ({ world }: Moment): readonly RaftNode[] => world.servers.map(({ node }) => node);

describe('Setting a timer', () => {
  it.each([1, 7000, 600_000])('to %i ms changes only that timer, and keeps its start', (ms) => {
    const origin = { capabilities: ['check-quorum'] } as const;
    const [s1, s2, s3] = nodesOf(playWithLeader([], origin));
    const electionTimer = { deadline: 50 + ms, duration: 20 + ms };
    expect(nodesOf(playWithLeader([setTimer('S2', ms)], origin))).toEqual([
      s1,
      { ...s2, electionTimer },
      s3,
    ]);
  });

  it('leaves the next timeout random', () => {
    expect(nodesOf(playMoves([setTimer('S2', 7), 7]))).toEqual(
      nodesOf(playMoves([7, timeOut('S2')])),
    );
  });

  it.each<[string, readonly Move[], string, number]>([
    ['a leader', [], 'S1', 5],
    ['a crashed server', [crash('S2')], 'S2', 5],
    ['a frozen server', [{ do: 'freeze', node: 'S2' }], 'S2', 5],
    ['an unknown server', [], 'S9', 5],
    ['no time', [], 'S2', 0],
    ['a fraction', [], 'S2', 1.5],
    ['too long a time', [], 'S2', 600_001],
  ])('is refused for %s', (_, moves, node, ms) => {
    const after = playWithLeader([...moves, setTimer(node, ms)]);
    expect(after.world.event.facts).toMatchObject([{ kind: 'command-refused' }]);
    expect(nodesOf(after)).toEqual(nodesOf(playWithLeader(moves)));
  });
});

const resetsAfter = (moves: readonly Move[]) =>
  [...playWithLeader([setTimer('S2', 900), ...moves, 400]).feed].flatMap(({ fact }) =>
    fact.kind === 'timer-reset' && fact.node === 'S2' ? fact : [],
  );

describe('The reset of a set timer', () => {
  it.each<[string, readonly Move[], boolean]>([
    ['heartbeats', [], true],
    ['a write', [write(1)], false],
    ['a forced heartbeat', [{ do: 'beat', node: 'S1' }], true],
    ['a freeze', [{ do: 'freeze', node: 'S2' }, 100, { do: 'thaw', node: 'S2' }], true],
    ['a change of clock speed', [{ do: 'clock', node: 'S2', rate: 2 }], true],
    ['another timer is set', [setTimer('S3', 900)], true],
  ])('is reported once after %s', (_, moves, isHeartbeat) => {
    expect(resetsAfter(moves)).toMatchObject([{ leader: 'S1', isHeartbeat }]);
  });

  it.each<[string, readonly Move[]]>([
    ['a restart', [crash('S2'), restart('S2')]],
    ['a vote', [timeOut('S3')]],
  ])('is not reported if %s has replaced the timer', (_, moves) => {
    expect(resetsAfter(moves)).toEqual([]);
  });
});
