import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import type { Command } from '../../../src/core/simulation/command.js';
import { leaderOf } from '../../../src/core/simulation/world.js';
import { actsFor, inPlace, type Act } from '../../../src/app/features/actions/acts.js';

/** A run at its first election. */
function elected(nodes: number): { run: Run; moment: Moment } {
  const run = new Run({ seed: 1, nodes });
  let moment = run.at(0, 0);
  while (leaderOf(moment.world) === null) moment = run.next(0, moment);
  return { run, moment };
}

/** The suggestions after these commands. */
function proposedAfter(nodes: number, commands: readonly Command[]): readonly string[] {
  const { run, moment } = elected(nodes);
  const { world } = commands.reduce(
    (at, command) => run.act(0, at, { at: at.world.time, command }).tip,
    moment,
  );
  return actsFor(world, null).map(({ name }) => name);
}

describe('Suggested actions', () => {
  const leader = leaderOf(elected(3).moment.world)?.id ?? '';

  it('are to crash the leader and to cut off a follower when the cluster is healthy', () => {
    expect(proposedAfter(3, [])).toEqual(['crashLeader', 'cutOff']);
  });

  it('include restarting a crashed node, but nothing that would leave no majority', () => {
    expect(proposedAfter(3, [{ do: 'kill', node: leader }])).toEqual(['restart']);
    expect(proposedAfter(1, [])).toEqual([]);
  });

  it('include healing the network when links are cut', () => {
    expect(proposedAfter(3, [{ do: 'partition', groups: [['S1']] }])).toContain('heal');
  });

  it('are all accepted by the simulation, as are the actions on a selected node', () => {
    const { run, moment } = elected(5);
    for (const selection of [null, { kind: 'node', id: 'S1' } as const]) {
      for (const { command } of actsFor(moment.world, selection)) {
        const { facts } = run.act(0, moment, { at: moment.world.time, command }).tip.world.event;
        expect(facts.map(({ kind }) => kind)).not.toContain('command-refused');
      }
    }
  });
});

const act = (name: 'crashLeader' | 'cutOff' | 'restart', node: string): Act => ({
  name,
  node,
  command: { do: 'restart', node },
});

describe('An action button', () => {
  const [crash, cutOff, restart] = [
    act('crashLeader', 'S3'),
    act('cutOff', 'S1'),
    act('restart', 'S3'),
  ];

  it('keeps its position when another action becomes available', () => {
    expect(inPlace([cutOff], [crash, cutOff])).toEqual([cutOff, crash]);
  });

  it('gives up its position only when its action is no longer available', () => {
    expect(inPlace([cutOff, crash], [restart, cutOff])).toEqual([cutOff, restart]);
    expect(inPlace([cutOff, crash], [crash])).toEqual([crash]);
  });
});
