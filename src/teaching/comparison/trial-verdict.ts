/* Decides what the trials say about a change. */
import { greatest, groups } from 'd3-array';
import type { TrialObstacle } from '../trials/play-trial.js';
import { MIN_TRIALS, type ComparisonTrials, type TrialResult } from './comparison-trials.js';
import {
  FIGURE_NAMES,
  figureOf,
  isClear,
  isUsual,
  isWorse,
  measure,
  type FigureName,
  type Measurement,
} from './measurements.js';
import type { RunSummary } from './run-summary.js';

/** The trials, or the reason why none were played. */
export type TrialOutcome = ComparisonTrials | 'too-long' | 'by-hand';

export type TrialVerdict =
  | { readonly kind: 'too-long' | 'by-hand' }
  /** `obstacle` is the most frequent reason for leaving out a trial. */
  | { readonly kind: 'too-few'; readonly obstacle: TrialObstacle }
  /** `main` is the figure that the headline names first, and that the plot shows. */
  | { readonly kind: 'better' | 'worse' | 'unclear' | 'same'; readonly main: Measurement }
  | { readonly kind: 'mixed'; readonly main: Measurement; readonly opposite: Measurement }
  | { readonly kind: 'unsafe'; readonly main: Measurement; readonly also: Measurement | undefined };

/** These figures are reported if any trial has them. */
export const SAFETY_FIGURES = ['violation', 'confirmedLost'] as const;

export type SafetyFigureName = (typeof SAFETY_FIGURES)[number];

export const isSafetyFigure = (figure: FigureName): figure is SafetyFigureName =>
  SAFETY_FIGURES.some((name) => name === figure);

/** A verdict needs this many trials that were not left out. */
const MIN_REMAINING = MIN_TRIALS / 2;

/** Without a clear difference, the first of these figures that the trials have is shown. */
const TYPICAL_FIGURES: readonly FigureName[] = [
  'leaderlessMs',
  'slowestAnswerMs',
  'longestRepairMs',
  'elections',
  'failedRequests',
];

export function judgeTrials(trials: TrialOutcome): TrialVerdict {
  if (typeof trials === 'string') return { kind: trials };
  const { results, leftOut } = trials;
  const all = FIGURE_NAMES.map((figure) => measure(figure, results));
  const [breach, also] = all.filter((one) => isSafetyFigure(one.figure) && occurs(one));
  if (breach !== undefined) return { kind: 'unsafe', main: breach, also };
  if (results.length < MIN_REMAINING) return { kind: 'too-few', obstacle: mostFrequent(leftOut) };

  const measured = all.filter(({ pairs }) => pairs.length >= MIN_REMAINING);
  const clear = measured.filter(isClear);
  const [main, ...others] = clear.filter((one) => !isMisleading(one, clear, results));
  if (main === undefined) {
    const typical = TYPICAL_FIGURES.flatMap((name) =>
      measured.filter((one) => one.figure === name),
    );
    const isSame = results.every((one) =>
      FIGURE_NAMES.every((name) => figureOf(name, one.with) === figureOf(name, one.without)),
    );
    const shown = typical.find(occursUsually) ?? typical.find(occurs) ?? typical[0]!;
    return { kind: isSame ? 'same' : 'unclear', main: shown };
  }
  const opposite = others.find((one) => isWorse(one) !== isWorse(main) && isUsual(one));
  if (opposite !== undefined) return { kind: 'mixed', main, opposite };
  return { kind: isWorse(main) ? 'worse' : 'better', main };
}

const occurs = ({ pairs }: Measurement): boolean =>
  pairs.some((pair) => pair.without + pair.with > 0);

const occursUsually = ({ median }: Measurement): boolean => median.without + median.with > 0;

const mostFrequent = (obstacles: readonly TrialObstacle[]): TrialObstacle =>
  greatest(
    groups(obstacles, (one) => JSON.stringify(one)),
    ([, equal]) => equal.length,
  )![1][0]!;

/** True if less of a figure is not better in these trials. `clear` lists all figures that differ clearly. */
function isMisleading(
  one: Measurement,
  clear: readonly Measurement[],
  results: readonly TrialResult[],
): boolean {
  // A request that fails has no time, so the setup with more failures can seem faster.
  if (one.figure === 'slowestAnswerMs')
    return clear.some(
      (other) => other.figure === 'failedRequests' && isWorse(other) !== isWorse(one),
    );
  if (one.figure !== 'elections') return false;
  const justified = results.filter((result) =>
    isWorse(one)
      ? areExtraElectionsJustified(result.with, result.without)
      : areExtraElectionsJustified(result.without, result.with),
  );
  return 2 * justified.length > Math.max(one.higher, one.lower);
}

/**
 * True if a run's additional elections are no cost: they ended a standstill that lasts in the other run, or they are the
 * vain attempts of a leader that has rightly stepped down.
 */
function areExtraElectionsJustified(run: RunSummary, other: RunSummary): boolean {
  if (other.isLeaderlessAtEnd && !run.isLeaderlessAtEnd) return true;
  const hasResignedInstead = run.resigned !== null && other.cutOffLeaders.length > 0;
  return hasResignedInstead && run.cutOffLeaders.length === 0;
}
