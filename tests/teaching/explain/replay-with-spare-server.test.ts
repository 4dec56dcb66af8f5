import { describe, expect, it } from 'vitest';
import { replayWithSpareServer } from '../../../src/teaching/explain/members/replay-with-spare-server.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { ETCD_CAPABILITIES } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findLeader, findServer, type Origin } from '../../../src/core/simulation/world.js';
import { applyUserCommand, playFor } from '../../support/moments.js';

/** Replacing a server in one change takes joint consensus. */
const capabilities = ETCD_CAPABILITIES.map((name) =>
  name === 'single-server' ? 'joint-consensus' : name,
);
const WRITE: SimulationCommand = { do: 'request', to: 'leader', command: 'SET x = 1' };
const CLUSTER: SimulationCommand = { do: 'cluster', nodes: 3, preset: 'figure-2', capabilities };
const ELECT: SimulationCommand = { do: 'time-out', node: 'S1' };

/** Plays commands 100 ms apart, and repeats the run with a spare server. */
function playAndAddSpare(origin: Origin, ...commands: readonly SimulationCommand[]) {
  const run = new Run(origin);
  let moment = run.at(0, 0);
  for (const one of commands) {
    const at = moment.world.time;
    moment = run.addAction(0, moment, { at, command: one }).tip;
    while (run.nextAt(0, moment) < at + 100) moment = run.next(0, moment);
  }
  return { was: moment, is: runGeneratorToEnd(replayWithSpareServer(run, run.branch(0), moment)) };
}

const feedSummary = ({ feed }: Moment) => [...feed].map(({ at, fact }) => `${at} ${fact.kind}`);

describe('A spare server', () => {
  it.each<[string, Partial<Origin>, readonly SimulationCommand[]]>([
    ['a crashed server', { capabilities }, [ELECT, WRITE, { do: 'kill', node: 'S3' }]],
    ['one of a later cluster', { nodes: 5 }, [CLUSTER, ELECT, WRITE, { do: 'kill', node: 'S3' }]],
    [
      'one that is cut off',
      { capabilities },
      [ELECT, WRITE, { do: 'partition', groups: [['S1', 'S2'], ['S3']] }],
    ],
  ])('can replace %s without changing the history', { tags: 'slow' }, (_, origin, commands) => {
    for (let seed = 1; seed <= 10; seed++) {
      const { was, is } = playAndAddSpare({ seed, ...origin }, ...commands);
      if (is === 'differs') throw new Error(`seed ${seed} goes differently`);
      expect(feedSummary(is.moment)).toEqual(feedSummary(was));
      const voters = ['S1', 'S2', 'S4'];
      const { world } = playFor(applyUserCommand(is.moment, { do: 'reconfigure', voters }), 500);
      expect(configurationOf(findLeader(world)!.node).voters).toEqual([voters]);
      expect(findServer(world, 'S4')?.machine).toEqual({ x: '1' });
    }
  });

  it('cannot join a run with random faults, which would hit other servers', () => {
    expect(
      playAndAddSpare(
        { seed: 1, capabilities },
        { do: 'weather', strength: 1 },
        WRITE,
        WRITE,
        WRITE,
        WRITE,
      ).is,
    ).toBe('differs');
  });
});
