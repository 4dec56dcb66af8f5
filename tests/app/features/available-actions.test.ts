import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import {
  availableActions,
  keepActionOrder,
  type AvailableAction,
} from '../../../src/app/features/actions/available-actions.js';

/** A run at its first election. */
function runToFirstLeader(nodes: number): { run: Run; moment: Moment } {
  const run = new Run({ seed: 1, nodes });
  let moment = run.at(0, 0);
  while (findLeader(moment.world) === null) moment = run.next(0, moment);
  return { run, moment };
}

/** The suggestions after these commands. */
function suggestionsAfter(
  nodes: number,
  commands: readonly SimulationCommand[],
): readonly string[] {
  const { run, moment } = runToFirstLeader(nodes);
  const { world } = commands.reduce(
    (at, command) => run.addAction(0, at, { at: at.world.time, command }).tip,
    moment,
  );
  return availableActions(world, null).map(({ name }) => name);
}

describe('Suggested actions', () => {
  const leader = findLeader(runToFirstLeader(3).moment.world)?.id ?? '';

  it('are to crash the leader and to cut off a follower when the cluster is healthy', () => {
    expect(suggestionsAfter(3, [])).toEqual(['crashLeader', 'cutOff']);
  });

  it('include restarting a crashed node, but nothing that would leave no majority', () => {
    expect(suggestionsAfter(3, [{ do: 'kill', node: leader }])).toEqual(['restart']);
    expect(suggestionsAfter(1, [])).toEqual([]);
  });

  it('include healing the network when links are cut', () => {
    expect(suggestionsAfter(3, [{ do: 'partition', groups: [['S1']] }])).toContain('heal');
  });

  it('are all accepted by the simulation, as are the actions on a selected node', () => {
    const { run, moment } = runToFirstLeader(5);
    for (const selection of [null, { kind: 'node', id: 'S1' } as const]) {
      for (const { command } of availableActions(moment.world, selection)) {
        const { facts } = run.addAction(0, moment, { at: moment.world.time, command }).tip.world
          .event;
        expect(facts.map(({ kind }) => kind)).not.toContain('command-refused');
      }
    }
  });
});

const actionNamed = (
  name: 'crashLeader' | 'cutOff' | 'restart',
  node: string,
): AvailableAction => ({
  name,
  node,
  command: { do: 'restart', node },
});

describe('An action button', () => {
  const [crash, cutOff, restart] = [
    actionNamed('crashLeader', 'S3'),
    actionNamed('cutOff', 'S1'),
    actionNamed('restart', 'S3'),
  ];

  it('keeps its position when another action becomes available', () => {
    expect(keepActionOrder([cutOff], [crash, cutOff])).toEqual([cutOff, crash]);
  });

  it('gives up its position only when its action is no longer available', () => {
    expect(keepActionOrder([cutOff, crash], [restart, cutOff])).toEqual([cutOff, restart]);
    expect(keepActionOrder([cutOff, crash], [crash])).toEqual([crash]);
  });
});
