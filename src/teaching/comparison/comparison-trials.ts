/* Repeats the user's actions with both setups, under many seeds. */
import {
  playToTime,
  playTrial,
  trialSeedsOf,
  type PlayedTrial,
  type TrialObstacle,
} from '../trials/play-trial.js';
import { findOmission } from './action-marks.js';
import type { ComparisonPlan } from './comparison-plan.js';
import { pairOfRuns, type BothSides, type PlayedSide, type RunPair } from './run-pair.js';
import type { RunSummary } from './run-summary.js';

/** What happened with both setups under one seed. */
export interface TrialResult extends BothSides<RunSummary> {
  readonly seed: number;
}

export interface ComparisonTrials {
  readonly results: readonly TrialResult[];
  /** Why each of the other trials was left out. */
  readonly leftOut: readonly TrialObstacle[];
}

/** Trials are played until this many remain, so at least this many are played, or none. */
export const MIN_TRIALS = 50;

/** No further trial starts after this many events. The clock has no say, so every machine reaches the same verdict. */
const EVENT_BUDGET = 500_000;
const MAX_EVENTS_PER_TRIAL = EVENT_BUDGET / MIN_TRIALS;

/** Plays trials until enough remain, as far as the budget allows. Yields after each event. */
export function* runComparisonTrials(
  plan: ComparisonPlan,
): Generator<unknown, ComparisonTrials | 'too-long'> {
  if (plan.events > MAX_EVENTS_PER_TRIAL) return 'too-long';
  const results: TrialResult[] = [];
  const leftOut: TrialObstacle[] = [];
  let events = 0;
  for (const seed of trialSeedsOf(plan.seed)) {
    if (results.length === MIN_TRIALS || events >= EVENT_BUDGET) break;
    const limit = events + MAX_EVENTS_PER_TRIAL;
    const work = playPair(plan, seed, true);
    let step = work.next();
    for (; step.done !== true; step = work.next()) {
      // Leaving out only the long trials would distort the result.
      if (++events > limit) return 'too-long';
      yield;
    }
    const pair = step.value;
    if ('obstacle' in pair) leftOut.push(pair.obstacle);
    else results.push({ seed, without: pair.without.summary, with: pair.with.summary });
  }
  return { results, leftOut };
}

/** Plays both setups under one seed. A pair that is never shown can skip its explanations. Yields after each event. */
export function* playPair(
  plan: ComparisonPlan,
  seed: number,
  isUnexplained = false,
): Generator<unknown, RunPair | { readonly obstacle: TrialObstacle }> {
  const original = yield* playTrial(plan.without, seed, isUnexplained);
  if ('obstacle' in original) return original;
  const changed = yield* playTrial(plan.with, seed, isUnexplained);
  if ('obstacle' in changed) return changed;
  for (const { run, offset } of [original, changed]) yield* playToTime(run, plan.end + offset);

  const clockOffset = original.offset;
  function sideOf({ run, actions, offset: delay }: PlayedTrial): PlayedSide {
    const offset = delay - clockOffset;
    const measured = actions.slice(plan.firstMeasured ?? 0);
    const marks = measured.map((action) => ({
      at: action.at - offset,
      command: action.command,
      note: findOmission(action),
    }));
    const start = plan.firstMeasured === null ? { at: 0, before: run.at(0, 0) } : measured[0]!;
    return { run, branch: 0, offset, marks, start };
  }
  return pairOfRuns(sideOf(original), sideOf(changed), plan.end + clockOffset);
}
