import { expect, it } from 'vitest';
import { serverFaultActions } from '../../../../../src/app/features/controls/actions/selection-actions.js';
import { faultRequestsFor } from '../../../../../src/app/store/live-cluster/fault-requests.js';
import { fileVersionOfRun } from '../../../../../src/core/history/run-versions.js';
import type { SimulationCommand } from '../../../../../src/core/simulation/command.js';
import { findServer } from '../../../../../src/core/simulation/world.js';
import { isolate, playMoves } from '../../../../support/short-runs.js';

/** Plays commands, and menu items such as `cutOff S1`. Returns the cut links and the run's file version. */
function play(
  nodes: number,
  ...moves: readonly (SimulationCommand | string)[]
): { cuts: string[]; version: number } {
  const commands: SimulationCommand[] = [];
  const commandOf = (item: string): SimulationCommand => {
    const [name, id = ''] = item.split(' ');
    const { world } = playMoves(commands, { nodes });
    return serverFaultActions(world, findServer(world, id)!).find((one) => one.name === name)!
      .command;
  };
  for (const move of moves) commands.push(typeof move === 'string' ? commandOf(move) : move);
  const agenda = commands.map((command) => ({ at: 0, command }));
  return {
    cuts: playMoves(commands, { nodes }).world.cuts.toSorted(),
    version: fileVersionOfRun({ origin: { seed: 1, agenda }, branches: [] }),
  };
}

const cut = (from: string, to: string): SimulationCommand => ({ do: 'cut', from, to });

it.each([
  ['an isolated server', isolate('S2'), 1],
  ['a partition', isolate('S2', 'S3'), 1],
  ['its own one-way cut', cut('S1', 'S3'), 1],
  ['another one-way cut', cut('S2', 'S3'), 11],
])('cuts off a server without repairing %s', (_, fault, version) => {
  const cuts = new Set([...play(5, fault).cuts, ...play(5, isolate('S1')).cuts]);
  expect(play(5, fault, 'cutOff S1')).toEqual({ cuts: [...cuts].toSorted(), version });
});

it.each([3, 5])('keeps the other server isolated when one of two is healed, among %i', (nodes) => {
  const ids = ['S1', 'S2', 'S3'];
  for (const a of ids)
    for (const b of ids.filter((id) => id !== a)) {
      const both = [`cutOff ${a}`, `cutOff ${b}`];
      expect(play(nodes, ...both, `heal ${a}`).cuts).toEqual(play(nodes, isolate(b)).cuts);
      expect(play(nodes, ...both, `heal ${b}`).cuts).toEqual(play(nodes, isolate(a)).cuts);
    }
});

it('heals only its own links for the server that was left over', () => {
  expect(play(3, 'cutOff S1', 'cutOff S3', 'heal S2').cuts).toEqual(['S1>S3', 'S3>S1']);
});

it('keeps a cut between other servers when a server is healed', () => {
  expect(play(3, 'cutOff S1', cut('S2', 'S3'), 'heal S1')).toEqual({
    cuts: ['S2>S3'],
    version: 11,
  });
});

it('offers to cut off a server that can still receive', () => {
  expect(play(3, cut('S1', 'S2'), cut('S1', 'S3'), 'cutOff S1').cuts).toHaveLength(4);
});

it('needs no new file version to cut off and heal two of three servers', () => {
  expect(play(3, 'cutOff S1', 'cutOff S2', 'heal S1', 'heal S2')).toEqual({ cuts: [], version: 1 });
});

it('reconnects a real server at both ends of each link', () => {
  const requests = faultRequestsFor({ do: 'reconnect', node: 'S1', peers: ['S3', 'S4'] }, []);
  expect(requests?.map(({ node, peer }) => `${node}>${peer}`).join()).toBe(
    'S1>S3,S3>S1,S1>S4,S4>S1',
  );
});
