import { describe, expect, it } from 'vitest';
import { withSpare } from '../../../src/teaching/explain/members/spare.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { atOnce } from '../../../src/core/util/run-to-end.js';
import { AS_ETCD } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import type { Command } from '../../../src/core/simulation/command.js';
import { leaderOf, serverOf, type Origin } from '../../../src/core/simulation/world.js';
import { command, pass } from '../../support/moments.js';

const capabilities = AS_ETCD;
const WRITE: Command = { do: 'request', to: 'leader', command: 'SET x = 1' };
const CLUSTER: Command = { do: 'cluster', nodes: 3, preset: 'figure-2', capabilities };
const ELECT: Command = { do: 'time-out', node: 'S1' };

/** Plays commands 100 ms apart, and repeats the run with a spare server. */
function grown(origin: Origin, ...commands: readonly Command[]) {
  const run = new Run(origin);
  let moment = run.at(0, 0);
  for (const one of commands) {
    const at = moment.world.time;
    moment = run.act(0, moment, { at, command: one }).tip;
    while (run.nextAt(0, moment) < at + 100) moment = run.next(0, moment);
  }
  return { was: moment, is: atOnce(withSpare(run, run.branch(0), moment)) };
}

const told = ({ feed }: Moment) => [...feed].map(({ at, fact }) => `${at} ${fact.kind}`);

describe('A spare server', () => {
  it.each<[string, Partial<Origin>, readonly Command[]]>([
    ['a crashed server', { capabilities }, [ELECT, WRITE, { do: 'kill', node: 'S3' }]],
    ['one of a later cluster', { nodes: 5 }, [CLUSTER, ELECT, WRITE, { do: 'kill', node: 'S3' }]],
    [
      'one that is cut off',
      { capabilities },
      [ELECT, WRITE, { do: 'partition', groups: [['S1', 'S2'], ['S3']] }],
    ],
  ])('can replace %s without changing the history', (_, origin, commands) => {
    for (let seed = 1; seed <= 10; seed++) {
      const { was, is } = grown({ seed, ...origin }, ...commands);
      if (is === 'differs') throw new Error(`seed ${seed} goes differently`);
      expect(told(is.moment)).toEqual(told(was));
      const voters = ['S1', 'S2', 'S4'];
      const { world } = pass(command(is.moment, { do: 'reconfigure', voters }), 500);
      expect(configurationOf(leaderOf(world)!.node).voters).toEqual([voters]);
      expect(serverOf(world, 'S4')?.machine).toEqual({ x: '1' });
    }
  });

  it('cannot join a run with random faults, which would hit other servers', () => {
    expect(
      grown({ seed: 1, capabilities }, { do: 'weather', strength: 1 }, WRITE, WRITE, WRITE, WRITE)
        .is,
    ).toBe('differs');
  });
});
