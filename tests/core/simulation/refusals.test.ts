import { describe, expect, it } from 'vitest';
import { removeWaitingClient } from '../../../src/core/server/raft-server.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { createWorld } from '../../../src/core/simulation/world.js';
import { ledByS1 } from '../../support/led-cluster.js';

describe('In a cluster of three voters and a spare server', () => {
  it.each<[object, string, string | null]>([
    [{ do: 'transfer', to: 'S9' }, 'no-such-node', 'S9'],
    [{ do: 'transfer', to: 'S1' }, 'leads-already', 'S1'],
    [{ do: 'transfer', to: 'S4' }, 'not-a-voter', 'S4'],
    [{ do: 'reconfigure', voters: ['S1', 'S9'] }, 'no-such-node', 'S9'],
    [{ do: 'reconfigure', voters: ['S1'], learners: ['S9'] }, 'no-such-node', 'S9'],
    [{ do: 'cluster', nodes: 3, preset: 'paxos' }, 'wrong-setting', null],
    [
      { do: 'cluster', nodes: 3, preset: 'figure-2', capabilities: ['magic'] },
      'wrong-setting',
      null,
    ],
    [{ do: 'cluster', nodes: 3, preset: 'figure-2', members: ['S4'] }, 'wrong-setting', null],
  ])('%j is refused as %s', (command, reason, node) => {
    const capabilities = ['no-op', 'transfer', 'learners', 'joint-consensus'] as const;
    const run = ledByS1({ nodes: 4, members: ['S1', 'S2', 'S3'], capabilities });
    expect(run.do(command as SimulationCommand)).toMatchObject([
      { kind: 'command-refused', reason, node },
    ]);
  });
});

it('A cluster cannot start with a member or a leader that it does not have', () => {
  expect(() => createWorld({ seed: 1, members: ['S4'] })).toThrow('members must be');
  expect(() => createWorld({ seed: 1, leader: 'S4' })).toThrow('is not in the cluster');
});

it('A leader forgets a read whose client has given up', () => {
  const run = ledByS1({ capabilities: ['no-op', 'read-index'] });
  run.do({ do: 'partition', groups: [['S1']] });
  run.do({ do: 'request', to: 'S1', command: 'GET x' });
  expect(run.node('S1').leadership?.beyond?.reads).toHaveLength(1);
  const { node } = removeWaitingClient(run.server('S1'), run.factsOfKind('client-asked')[0]!.call);
  expect(node.leadership?.beyond?.reads).toEqual([]);
});
