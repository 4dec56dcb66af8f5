/* Looks for violations in runs of the simulation itself, which leaves nothing out, and turns them into counterexamples. */
import { checkSafety, initialSafetyState } from '../../core/safety/check-safety.js';
import type { Origin, World } from '../../core/simulation/world.js';
import type { Counterexample } from './confirm-in-simulation.js';
import { annotateMovesWithResults } from './counterexample-steps.js';
import { driveRace, type Race } from './driver/drive-race.js';
import { driveRandomly } from './driver/drive-randomly.js';
import type { RunJudge } from '../../core/simulation/script-recorder.js';
import { DrivenRun } from './driver/driven-run.js';
import { listHandMoves } from './driver/hand-moves.js';
import { shrinkDrivenRun } from './driver/shrink-driven-run.js';
import type { ModelViolation } from './model-state.js';

/** A discarded run has ended without showing anything about the edits. */
export type Finding = ModelViolation | 'discarded';

/** Ends a random run in which edited rules flood the network. Correct Raft needs a few hundred events. */
const MAX_RANDOM_EVENTS = 1500;

/** Checks whether an event fires an election timer early while there is a leader. That breaks even a correct lease. */
const firesTimerDuringLease = (before: World, { event, time }: World): boolean =>
  event.facts.some(
    (fact) =>
      fact.kind === 'timed-out-by-hand' &&
      before.servers.some(({ node }) => node.leadership !== null) &&
      before.servers.some(
        ({ id, node }) => id === fact.node && (node.electionTimer?.deadline ?? 0) > time,
      ),
  );

/** Returns a judge that finds violations of safety and crashes, and discards a run with too many events. */
export function createJudge(first: World, maxEvents: number): RunJudge<Finding> {
  let safety = initialSafetyState(first);
  let isLeaseBroken = false;
  return (before, after) => {
    isLeaseBroken ||=
      after.capabilities.includes('lease-reads') && firesTimerDuringLease(before, after);
    safety = checkSafety(safety, before, after);
    const violation = safety.violations[0];
    if (violation?.property === 'fresh-reads' && isLeaseBroken) return 'discarded';
    if (violation !== undefined) return violation.property;
    if (after.event.facts.some(({ kind }) => kind === 'panicked')) return 'panic';
    return after.events > maxEvents ? 'discarded' : null;
  };
}

/** Plays one random run, which the origin's seed determines. */
export function playRandomRun(start: Origin): DrivenRun<Finding> {
  const run = new DrivenRun(start, (first) => createJudge(first, MAX_RANDOM_EVENTS));
  // An election timer that fires early breaks even a correct lease.
  const forcesElections = !run.world.capabilities.includes('lease-reads');
  return driveRandomly(run, start.seed, { forcesElections });
}

/** Plays one run of a race, which the origin's seed determines. */
export function playRace(start: Origin, race: Race): DrivenRun<Finding> {
  const run = new DrivenRun(start, (first) => createJudge(first, MAX_RANDOM_EVENTS));
  return driveRace(run, race, start.seed);
}

/** Plays a run's script, and all events up to and including the time `until`. */
export function* playScriptedRun(
  { agenda = [], ...start }: Origin,
  until: number,
): Generator<void, DrivenRun<Finding>> {
  const run = new DrivenRun(start, (first) => createJudge(first, Infinity));
  let now = 0;
  for (const { at, command } of agenda) {
    if (at > now) run.wait(at - now);
    now = at;
    run.do(command);
    yield;
  }
  run.wait(until + 1 - now);
  return run;
}

/** Shrinks a run that has failed. Returns null for any other run. */
export function* toCounterexample(run: DrivenRun<Finding>): Generator<void, Counterexample | null> {
  const violation = run.finding;
  if (violation === null || violation === 'discarded') return null;
  const shrunk = yield* shrinkDrivenRun(run, ({ finding }) => finding === violation);
  const { origin } = shrunk;
  return { origin, steps: annotateMovesWithResults(origin, listHandMoves(shrunk)), violation };
}
