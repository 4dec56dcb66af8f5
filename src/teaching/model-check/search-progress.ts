/* Looks for a run in which a server or a request makes no progress, although it does under the original rules. */
import type { NodeId } from '../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import { CLIENT_SENDER_ID } from '../../core/simulation/exchange.js';
import { ScriptRecorder } from '../../core/simulation/script-recorder.js';
import { createWorld, nextEventAt, type Origin } from '../../core/simulation/world.js';
import type { Counterexample } from './confirm-in-simulation.js';
import { annotateMovesWithResults, type CounterexampleStep } from './counterexample-steps.js';
import { DrivenRun } from './driver/driven-run.js';
import { listHandMoves } from './driver/hand-moves.js';
import { shrinkDrivenRun } from './driver/shrink-driven-run.js';
import type { ModelCheckQuery } from './model-check-query.js';
import type { GoalSubject, ProgressGoal } from './progress-goals.js';
import { PROGRESS_TRIALS, type ProgressTrial } from './progress-trials.js';
import { createJudge, toCounterexample, type Finding } from './search-simulation.js';
import { findEventDecidedByEdit, type EventOfReason } from './stall-reason.js';

/** A run in which, after `steps`, a goal is not reached for `seconds` seconds. */
export type MissedGoal = GoalSubject & {
  readonly origin: Origin;
  readonly steps: readonly CounterexampleStep[];
  /** The servers that are running. */
  readonly majority: readonly NodeId[];
  /** The number of the event with which the wait begins. */
  readonly event: number;
  readonly seconds: number;
  readonly reason: EventOfReason;
};

/** Long enough that an edit which only slows the cluster down does not miss a goal by chance. */
const PATIENCE_MS = 60_000;

/** Shortening a run takes hundreds of attempts, so each waits less. */
const PATIENCE_IN_SHRINKING_MS = 8000;

const RETRY_MS = 250;

/** Ends a run in which edited rules flood the network. Nine idle servers have 10,000 events in a minute. */
const MAX_EVENTS = 40_000;

type Pursuit = ScriptRecorder<'reached' | 'abandoned'>;

/** Continues a run with attempts at a goal, and leaves the run itself unchanged. Without a finding, the goal was missed. */
function pursue(run: DrivenRun, goal: ProgressGoal, patienceMs = PATIENCE_MS): Pursuit {
  const pursuit: Pursuit = new ScriptRecorder(
    run.origin,
    () => (_, world) => {
      if (goal.isReached(world)) return 'reached';
      const hasCrashed = world.event.facts.some(({ kind }) => kind === 'panicked');
      return hasCrashed || world.events > MAX_EVENTS ? 'abandoned' : null;
    },
    run,
  );
  if (goal.isReached(run.world)) pursuit.finding = 'reached';
  while (pursuit.finding === null && pursuit.now < run.now + patienceMs) {
    // One request at a time, because a second one can help the first along.
    const isWaiting = pursuit.world.exchanges.some(({ from }) => from === CLIENT_SENDER_ID);
    const command = isWaiting ? null : goal.attempt(pursuit.world);
    if (command !== null) pursuit.do(command);
    pursuit.wait(RETRY_MS);
  }
  return pursuit;
}

/** Repeats a pursuit in the run itself, whose judge checks safety. */
function follow(run: DrivenRun, { origin, world }: Pursuit): void {
  if (world === run.world) return;
  for (const { at, command } of origin.agenda!.slice(run.origin.agenda!.length)) {
    if (at > run.now) run.wait(at - run.now);
    run.do(command);
  }
  run.wait(world.time + 1 - run.now);
}

/** True if a run goes on to miss a goal, which the original rules reach with the same actions. */
function isMissed(run: DrivenRun, goal: ProgressGoal, patienceMs = PATIENCE_MS): boolean {
  if (run.finding !== null) return false;
  const { finding, origin, now } = pursue(run, goal, patienceMs);
  if (finding !== null) return false;
  let world = createWorld({ ...origin, edits: {} });
  while (nextEventAt(world) < now) {
    world = advanceWorldOneEvent(world);
    if (world.time >= run.now && goal.isReached(world)) return true;
  }
  return false;
}

/** Plays a trial up to the first goal that is missed, and returns that goal. The run's judge can end it earlier. */
export function* playTrial(
  run: DrivenRun,
  trial: ProgressTrial,
): Generator<void, ProgressGoal | null> {
  for (const goal of trial.play(run)) {
    if (run.finding !== null) break;
    const pursuit = pursue(run, goal);
    if (pursuit.finding === null) return goal;
    follow(run, pursuit);
    if (pursuit.finding === 'abandoned') break;
    yield;
  }
  return null;
}

/** Lists the trials that fit a cluster, each with the start of its run. */
export function listTrials(
  cluster: Required<Pick<Origin, 'nodes' | 'edits' | 'capabilities'>>,
  firstSeed = 1,
): readonly { readonly name: string; readonly trial: ProgressTrial; readonly start: Origin }[] {
  const { nodes, capabilities } = cluster;
  const members = Array.from({ length: nodes - 1 }, (_, i) => `S${i + 1}`);
  return Object.entries(PROGRESS_TRIALS).flatMap(([name, trial]) => {
    const { runs = 1, minNodes = 3, needs = [], hasSpare } = trial;
    const fits = needs.every((anyOf) => anyOf.some((one) => capabilities.includes(one)));
    return Array.from({ length: fits && nodes >= minNodes ? runs : 0 }, (_, i) => ({
      name,
      trial,
      start: { ...cluster, seed: firstSeed + i, ...(hasSpare && { members }) },
    }));
  });
}

function* describeMiss(run: DrivenRun, goal: ProgressGoal): Generator<void, MissedGoal> {
  const shortest = yield* shrinkDrivenRun(
    run,
    (shorter) =>
      (goal.isDue?.(shorter.world) ?? true) && isMissed(shorter, goal, PATIENCE_IN_SHRINKING_MS),
  );
  const shrunk = isMissed(shortest, goal) ? shortest : run;
  const { origin, now } = pursue(shrunk, goal);
  const { world } = shrunk;
  return {
    ...goal.subject,
    origin,
    steps: annotateMovesWithResults(origin, listHandMoves(shrunk)),
    majority: world.servers.flatMap(({ id, status }) => (status === 'up' ? id : [])),
    event: world.events + 1,
    seconds: PATIENCE_MS / 1000,
    reason: findEventDecidedByEdit(
      { ...world, agenda: origin.agenda!.slice(shrunk.origin.agenda!.length) },
      now,
    ),
  };
}

/** Plays the trials with every size, up to the first missed goal, violation of safety or crash. */
export function* searchForMissedGoal({
  edits,
  capabilities,
  nodes: sizes,
}: ModelCheckQuery): Generator<
  void,
  { readonly broken: Counterexample | null; readonly stall: MissedGoal | null }
> {
  for (const nodes of sizes) {
    for (const { trial, start } of listTrials({ nodes, edits, capabilities })) {
      const run = new DrivenRun<Finding>(start, (first) => createJudge(first, MAX_EVENTS));
      const goal = yield* playTrial(run, trial);
      if (goal !== null && isMissed(run, goal))
        return { broken: null, stall: yield* describeMiss(run, goal) };
      const broken = yield* toCounterexample(run);
      if (broken !== null) return { broken, stall: null };
    }
  }
  return { broken: null, stall: null };
}
