import { extractFaultsAndRequests } from '../../../../external/trace-replay/extract-faults-and-requests.js';
import type { RecordedRun } from '../../../../external/trace-replay/recorded-run.js';
import type { SimulationCommand } from '../../../../core/simulation/command.js';
import type { World } from '../../../../core/simulation/world.js';
import { captureDetourStart } from '../../../store/modes/detour.js';
import type { Raftarium } from '../../../store/store.js';
import type { TraceStep } from '../../../../external/traces/trace.js';

const CLEAR_BUGS: SimulationCommand = { do: 'mistake', mistake: null, node: null };

const BRANCH_LENGTH_MS = 1000;

/**
 * Shows what correct Raft would have done instead of a recorded step. A new branch simulates the cluster from just
 * before that step, with the same messages in flight. Exit returns to the recording.
 */
export function openCorrectedBranch(
  raftarium: Raftarium,
  run: RecordedRun,
  step: TraceStep,
  name: string,
): void {
  const fork = correctedBranchForkEvent(run, step);
  const existing = run.branches.find((branch) => branch.parent === 0 && branch.fork === fork);
  raftarium.asOneAction('correct-run', () => {
    const id = existing?.id ?? createCorrectedBranch(run, fork + 1);
    raftarium.renameBranch(id, name);
    const detourStart = captureDetourStart(raftarium.store.getState(), raftarium.playhead());
    raftarium.goToBranch(id);
    raftarium.markAsDetour(detourStart);
  });
  // Seek two events past the fork: the command that starts the branch, and the event that replaces the recorded step.
  raftarium.seekEvent(fork + 2);
  raftarium.selectTab('inspect');
}

/** The event after which the branch with the correct step begins. */
export function correctedBranchForkEvent(run: RecordedRun, step: TraceStep): number {
  return Math.max(1, run.eventNumberOf(step) ?? 1) - 1;
}

/** Starts a branch on which an event arrives as recorded, but correct Raft handles it. Returns its id. */
function createCorrectedBranch(run: RecordedRun, event: number): number {
  const before = run.at(0, event - 1);
  const { world } = run.at(0, event);
  const { id, tip: start } = run.addAction(0, before, {
    at: before.world.time,
    command: CLEAR_BUGS,
  });
  const command = commandCausing(world);
  if (command !== null) run.addAction(id, start, { at: world.time, command });
  const end = world.time + BRANCH_LENGTH_MS;
  for (const timed of extractFaultsAndRequests(run, event, end)) {
    playTo(run, id, timed.at);
    run.addAction(id, run.branch(id).tip, timed);
  }
  playTo(run, id, end);
  return id;
}

function playTo(run: RecordedRun, branch: number, time: number): void {
  let { tip } = run.branch(branch);
  while (run.nextAt(branch, tip) <= time) tip = run.next(branch, tip);
}

/**
 * Returns a command that reproduces a recorded timeout or restart in the simulation. Returns null for other events,
 * because messages in flight arrive without a command.
 */
function commandCausing({ event: { facts } }: World): SimulationCommand | null {
  for (const fact of facts) {
    if (fact.kind === 'election-started') return { do: 'time-out', node: fact.node };
    if (fact.kind === 'restarted') return { do: 'restart', node: fact.node };
  }
  return null;
}
