/* Plays the trials of a comparison again, as the page does when the user chooses their dots. */
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import {
  compareUnderSeed,
  type SetupComparison,
} from '../../src/teaching/comparison/compare-setups.js';
import type { ComparisonSide } from '../../src/teaching/comparison/run-pair.js';
import type { TrialOutcome } from '../../src/teaching/comparison/trial-verdict.js';
import { trialSeedsOf, type TrialAction } from '../../src/teaching/trials/play-trial.js';
import { trialsOf } from '../support/compared-runs.js';
import { replayPair, type ReplayedPair } from './compared-runs-actions.js';
import { findObstacle } from './trial-rules.js';

export interface LeftOutTrial {
  readonly seed: number;
  /** The name of the first action that failed, or `no-leader`. It is undefined if nothing failed. */
  readonly obstacle: string | undefined;
}

export interface ReplayedTrials {
  readonly own: ReplayedPair;
  /** What the page makes its headline from. The checks read only how many trials it has. */
  readonly outcome: TrialOutcome;
  readonly kept: readonly ReplayedPair[];
  readonly leftOut: readonly LeftOutTrial[];
}

export function replayTrial(comparison: SetupComparison, seed: number): ReplayedPair | null {
  const pair = runGeneratorToEnd(compareUnderSeed(comparison, seed));
  if (pair === 'other-seed') return null;
  if (typeof pair === 'string') throw new Error(`seed ${seed} cannot be shown: ${pair}`);
  return replayPair(pair);
}

/** Plays one setup of a trial that was left out to its end, even if an action fails, and looks for the reason. */
function findObstacleIn(own: ReplayedPair, seed: number, side: ComparisonSide): string | undefined {
  const { comparison } = own;
  const plan = comparison.plan!;
  const actions = plan[side].actions.map((action): TrialAction => ({
    ...action,
    isOptional: true,
  }));
  const forced = { ...plan, [side]: { ...plan[side], actions } };
  const trial = replayTrial({ ...comparison, plan: { ...forced, with: forced[side] } }, seed);
  return trial === null ? 'no-leader' : findObstacle(own.without, trial[side]);
}

export function replayTrials(comparison: SetupComparison): ReplayedTrials {
  const own = replayPair(comparison);
  const outcome = trialsOf(comparison);
  const played = typeof outcome === 'string' ? 0 : outcome.results.length + outcome.leftOut.length;
  const kept: ReplayedPair[] = [];
  const leftOut: LeftOutTrial[] = [];
  for (const seed of trialSeedsOf(own.without.worlds[0]!.seed).slice(0, played)) {
    const trial = replayTrial(comparison, seed);
    if (trial !== null) kept.push(trial);
    else {
      const obstacle = findObstacleIn(own, seed, 'without') ?? findObstacleIn(own, seed, 'with');
      leftOut.push({ seed, obstacle });
    }
  }
  return { own, outcome, kept, leftOut };
}
