import type { BranchOfRun } from '../../src/core/history/repeat-branch.js';
import { Run } from '../../src/core/history/run.js';
import type { NodeId } from '../../src/core/raft/node.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { findLeader, type Origin, type SetupChange } from '../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import {
  compareSetups,
  type SetupComparison,
} from '../../src/teaching/comparison/compare-setups.js';
import { runComparisonTrials } from '../../src/teaching/comparison/comparison-trials.js';
import type { TrialOutcome } from '../../src/teaching/comparison/trial-verdict.js';

export type TimedAction = readonly [at: number, command: SimulationCommand];

/** The time at which `playOwnRun` looks for the leader, in ms. */
const LEADER_TIME = 599;

/** Plays a run in which a user acts. The actions are chosen by the leader and the followers just before 600 ms. */
export function playOwnRun(
  origin: Origin,
  actionsFor: (leader: NodeId, followers: readonly NodeId[]) => readonly TimedAction[],
): BranchOfRun {
  const run = new Run(origin);
  function playTo(time: number): void {
    while (run.nextAt(0, run.branch(0).tip) <= time) run.next(0, run.branch(0).tip);
  }
  playTo(LEADER_TIME);
  const { world } = run.branch(0).tip;
  const leader = findLeader(world)?.id ?? 'S1';
  const followers = world.servers.map(({ id }) => id).filter((id) => id !== leader);
  for (const [at, command] of actionsFor(leader, followers)) {
    playTo(at);
    run.addAction(0, run.branch(0).tip, { at, command });
  }
  return { run, branch: 0 };
}

/** Compares a run under another setup. Throws if the run cannot be repeated. */
export function compareOrThrow(own: BranchOfRun, change: SetupChange): SetupComparison {
  const compared = runGeneratorToEnd(compareSetups(own, change));
  if (typeof compared === 'string') throw new Error(`not repeatable: ${compared}`);
  return compared;
}

/** Plays the trials of a comparison, as the page does. */
export const trialsOf = ({ plan }: SetupComparison): TrialOutcome =>
  plan === null ? 'by-hand' : runGeneratorToEnd(runComparisonTrials(plan));
