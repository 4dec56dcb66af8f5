import { expect, it } from 'vitest';
import { serverFaultActions } from '../../../../../src/app/features/controls/actions/selection-actions.js';
import { faultRequestsFor } from '../../../../../src/app/store/live-cluster/fault-requests.js';
import type { SimulationCommand } from '../../../../../src/core/simulation/command.js';
import { findServer } from '../../../../../src/core/simulation/world.js';
import { isolate, playMoves } from '../../../../support/short-runs.js';

/** Plays commands, and menu items such as `cutOff S1`. Returns the cut links. */
function play(nodes: number, ...moves: readonly (SimulationCommand | string)[]): string[] {
  const commands: SimulationCommand[] = [];
  const commandOf = (item: string): SimulationCommand => {
    const [name, id = ''] = item.split(' ');
    const { world } = playMoves(commands, { nodes });
    return serverFaultActions(world, findServer(world, id)!).find((one) => one.name === name)!
      .command;
  };
  for (const move of moves) commands.push(typeof move === 'string' ? commandOf(move) : move);
  return playMoves(commands, { nodes }).world.cuts.toSorted();
}

const cut = (from: string, to: string): SimulationCommand => ({ do: 'cut', from, to });

it.each([
  ['an isolated server', isolate('S2')],
  ['a partition', isolate('S2', 'S3')],
  ['its own one-way cut', cut('S1', 'S3')],
  ['another one-way cut', cut('S2', 'S3')],
])('cuts off a server without repairing %s', (_, fault) => {
  const cuts = new Set([...play(5, fault), ...play(5, isolate('S1'))]);
  expect(play(5, fault, 'cutOff S1')).toEqual([...cuts].toSorted());
});

it.each([3, 5])('keeps the other server isolated when one of two is healed, among %i', (nodes) => {
  const ids = ['S1', 'S2', 'S3'];
  for (const a of ids)
    for (const b of ids.filter((id) => id !== a)) {
      const both = [`cutOff ${a}`, `cutOff ${b}`];
      expect(play(nodes, ...both, `heal ${a}`)).toEqual(play(nodes, isolate(b)));
      expect(play(nodes, ...both, `heal ${b}`)).toEqual(play(nodes, isolate(a)));
    }
});

it('heals only its own links for the server that was left over', () => {
  expect(play(3, 'cutOff S1', 'cutOff S3', 'heal S2')).toEqual(['S1>S3', 'S3>S1']);
});

it('keeps a cut between other servers when a server is healed', () => {
  expect(play(3, 'cutOff S1', cut('S2', 'S3'), 'heal S1')).toEqual(['S2>S3']);
});

it('offers to cut off a server that can still receive', () => {
  expect(play(3, cut('S1', 'S2'), cut('S1', 'S3'), 'cutOff S1')).toHaveLength(4);
});

it('connects all servers after two of three are cut off and healed', () => {
  expect(play(3, 'cutOff S1', 'cutOff S2', 'heal S1', 'heal S2')).toEqual([]);
});

it('reconnects a real server at both ends of each link', () => {
  const requests = faultRequestsFor({ do: 'reconnect', node: 'S1', peers: ['S3', 'S4'] }, []);
  expect(requests?.map(({ node, peer }) => `${node}>${peer}`).join()).toBe(
    'S1>S3,S3>S1,S1>S4,S4>S1',
  );
});
