import { describe, expect, it } from 'vitest';
import { mutableCopyOfNode, createEmptyNode } from '../../../../src/core/raft/node.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { applyUserCommand, firstLeaderMoment, playFor } from '../../../support/moments.js';
import {
  areWorldsEqualIgnoringTimers,
  arePropsEqualIgnoringTimers,
} from '../../../../src/app/store/util/equal-ignoring-timers.js';

describe('Comparing a node’s props while ignoring timers', () => {
  const node = createEmptyNode('S1', ['S2', 'S3']);
  const server = { id: 'S1', status: 'up', node };
  const led = {
    nextIndex: { S2: 1 },
    matchIndex: { S2: 0 },
    heartbeatTimer: { deadline: 100, duration: 100 },
  };
  const withNode = (changed: object) => ({
    server: { ...server, node: { ...mutableCopyOfNode(node), ...changed } },
  });

  it('finds them equal when only a timer changed', () => {
    const later = { deadline: 900, duration: 300 };
    expect(arePropsEqualIgnoringTimers({ server }, withNode({ electionTimer: later }))).toBe(true);
    const withNewTimer = { ...led, heartbeatTimer: later };
    expect(
      arePropsEqualIgnoringTimers(
        withNode({ leadership: led }),
        withNode({ leadership: withNewTimer }),
      ),
    ).toBe(true);
  });

  it('finds them different when the term, log, role or matchIndex changed', () => {
    expect(arePropsEqualIgnoringTimers({ server }, withNode({ currentTerm: 1 }))).toBe(false);
    expect(
      arePropsEqualIgnoringTimers(
        { server },
        withNode({ log: node.log.append({ term: 1, command: '' }) }),
      ),
    ).toBe(false);
    expect(arePropsEqualIgnoringTimers({ server }, withNode({ leadership: led }))).toBe(false);
    const withNewMatchIndex = { ...led, matchIndex: { S2: 1 } };
    expect(
      arePropsEqualIgnoringTimers(
        withNode({ leadership: led }),
        withNode({ leadership: withNewMatchIndex }),
      ),
    ).toBe(false);
  });

  it('finds them different when another prop is changed or added', () => {
    expect(arePropsEqualIgnoringTimers({ server, cell: 98 }, { server, cell: 72 })).toBe(false);
    expect(arePropsEqualIgnoringTimers<object>({ server }, { server, children: 'a mark' })).toBe(
      false,
    );
  });
});

describe('Comparing worlds while ignoring timers', () => {
  const before = playFor(firstLeaderMoment(), 50);

  it('finds them equal when only heartbeats were exchanged', () => {
    const later = playFor(before, 1000);
    expect(later.world.events).toBeGreaterThan(before.world.events + 40);
    expect(later.world.exchanges).not.toBe(before.world.exchanges);
    expect(areWorldsEqualIgnoringTimers(before.world, later.world)).toBe(true);
  });

  const commands: readonly SimulationCommand[] = [
    { do: 'kill', node: 'S1' },
    { do: 'freeze', node: 'S1' },
    { do: 'time-out', node: 'S1' },
    { do: 'request', to: 'leader', command: 'SET x = 1' },
    { do: 'cut', from: 'S1', to: 'S2' },
    { do: 'partition', groups: [['S1']] },
    { do: 'configure', settings: { loss: 0.1 } },
    { do: 'clock', node: 'S2', rate: 2 },
    { do: 'mistake', node: 'S2', mistake: 'half-is-majority' },
    { do: 'cluster', nodes: 5, preset: 'figure-2' },
  ];

  it.each(commands.map((action) => [action.do, action] as const))(
    'finds them different after the command %s',
    (_, action) => {
      expect(
        areWorldsEqualIgnoringTimers(before.world, applyUserCommand(before, action).world),
      ).toBe(false);
    },
  );
});
