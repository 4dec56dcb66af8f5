import { befallen } from '../../../external/trace-replay/extract-faults.js';
import type { RecordedRun } from '../../../external/trace-replay/recorded-run.js';
import type { Command } from '../../../core/simulation/command.js';
import type { World } from '../../../core/simulation/world.js';
import type { Raftarium } from '../../store/store.js';
import type { Step } from '../../../external/traces/trace.js';

const RIGHT: Command = { do: 'mistake', mistake: null, node: null };

const AHEAD = 1000;

/**
 * Shows what correct Raft would have done instead of a step. On a new branch, the page's own nodes continue from the
 * moment before, with the same messages in flight.
 */
export function playRight(raftarium: Raftarium, run: RecordedRun, step: Step, name: string): void {
  const fork = forkAt(run, step);
  const known = run.branches.find((branch) => branch.parent === 0 && branch.fork === fork);
  const { id } = known ?? begin(run, fork + 1);
  raftarium.renameBranch(id, name);
  raftarium.goToBranch(id);
  // The branch starts with a command, followed by the event that replaces the step.
  raftarium.seek(fork + 2);
  raftarium.turnTo('causes');
}

/** The event after which the branch with the correct step begins. */
export function forkAt(run: RecordedRun, step: Step): number {
  return Math.max(1, run.eventOf(step) ?? 1) - 1;
}

/** Starts a branch on which an event arrives as recorded, but correct Raft handles it. */
function begin(run: RecordedRun, event: number): { readonly id: number } {
  const before = run.at(0, event - 1);
  const { world } = run.at(0, event);
  const { id, tip: begun } = run.act(0, before, { at: before.world.time, command: RIGHT });
  const command = causeOf(world);
  if (command !== null) run.act(id, begun, { at: world.time, command });
  const end = world.time + AHEAD;
  for (const timed of befallen(run, event, end)) {
    playTo(run, id, timed.at);
    run.act(id, run.branch(id).tip, timed);
  }
  playTo(run, id, end);
  return { id };
}

function playTo(run: RecordedRun, branch: number, time: number): void {
  for (let { tip } = run.branch(branch); run.nextAt(branch, tip) <= time;) {
    tip = run.next(branch, tip);
  }
}

/** The command that causes the same event on a server; null for messages, which arrive anyway. */
function causeOf({ event: { facts } }: World): Command | null {
  for (const fact of facts) {
    if (fact.kind === 'election-started') return { do: 'time-out', node: fact.node };
    if (fact.kind === 'restarted') return { do: 'restart', node: fact.node };
  }
  return null;
}
