/* The figures by which trials compare two setups, and the test that tells a difference from luck. */
import { sort } from 'd3-array';
import type { TrialResult } from './comparison-trials.js';
import type { BothSides } from './run-pair.js';
import type { RunSummary } from './run-summary.js';

/** The figures of a run, most important first. Less is better. A figure is null if a run does not have it. */
const FIGURES = {
  violation: ({ violation }) => Number(violation !== null),
  confirmedLost: ({ confirmedLost }) => confirmedLost,
  diskLoss: ({ diskLoss }) => diskLoss?.nodes.length ?? 0,
  leaderlessMs: ({ leaderlessMs }) => leaderlessMs,
  failedRequests: ({ refused, unanswered }) => refused + unanswered,
  elections: ({ elections }) => elections,
  cutOffLeaders: ({ cutOffLeaders }) => cutOffLeaders.length,
  unconfirmedLost: ({ unconfirmedLost }) => unconfirmedLost,
  slowestAnswerMs: ({ slowestAnswerMs }) => slowestAnswerMs,
  longestRepairMs: ({ longestRepairMs }) => longestRepairMs,
} satisfies Record<string, (run: RunSummary) => number | null>;

export type FigureName = keyof typeof FIGURES;

export const FIGURE_NAMES = Object.keys(FIGURES) as readonly FigureName[];

export const figureOf = (name: FigureName, run: RunSummary): number | null => FIGURES[name](run);

/** One figure in all trials that have it with both setups. */
export interface Measurement {
  readonly figure: FigureName;
  readonly pairs: readonly (BothSides<number> & { readonly seed: number })[];
  /** The numbers of trials in which the changed setup has the higher and the lower figure. */
  readonly higher: number;
  readonly lower: number;
  /** At least half of the trials have at most this figure. */
  readonly median: BothSides<number>;
}

export function measure(figure: FigureName, results: readonly TrialResult[]): Measurement {
  const pairs = results.flatMap((result) => {
    const [without, changed] = [figureOf(figure, result.without), figureOf(figure, result.with)];
    return without === null || changed === null
      ? []
      : { seed: result.seed, without, with: changed };
  });
  const middle = Math.ceil(pairs.length / 2) - 1;
  return {
    figure,
    pairs,
    higher: pairs.filter((pair) => pair.with > pair.without).length,
    lower: pairs.filter((pair) => pair.with < pair.without).length,
    median: {
      without: sort(pairs.map((pair) => pair.without))[middle] ?? 0,
      with: sort(pairs.map((pair) => pair.with))[middle] ?? 0,
    },
  };
}

/** Luck passes for a difference in at most this share of comparisons of one figure. */
const SIGNIFICANCE = 0.002;

/** A trial's two figures differ by enough to matter if one is larger by this share. */
const MIN_CHANGE = 0.1;

/** The two-sided sign test: true if tossing a coin for each differing trial could well give such a majority. */
export function canBeLuck({ higher, lower }: Pick<Measurement, 'higher' | 'lower'>): boolean {
  const tosses = higher + lower;
  let [chance, tail] = [2 ** -tosses, 0];
  for (let heads = 0; heads <= Math.min(higher, lower); heads++) {
    tail += chance;
    chance *= (tosses - heads) / (heads + 1);
  }
  return 2 * tail > SIGNIFICANCE;
}

export const isWorse = ({ higher, lower }: Measurement): boolean => higher > lower;

/** True if a figure moves in one direction in more than half of the trials. */
export const isUsual = ({ higher, lower, pairs }: Measurement): boolean =>
  2 * Math.max(higher, lower) > pairs.length;

const isMuchLarger = (one: number, other: number): boolean => one > (1 + MIN_CHANGE) * other;

/**
 * True if a figure differs by more than luck explains, also among the trials in which it differs by enough to matter. A
 * message that is faster by 1 ms shortens most trials, but only luck decides the large differences.
 */
export function isClear(measurement: Measurement): boolean {
  const { pairs } = measurement;
  const higher = pairs.filter((pair) => isMuchLarger(pair.with, pair.without)).length;
  const lower = pairs.filter((pair) => isMuchLarger(pair.without, pair.with)).length;
  const agrees = higher > lower === isWorse(measurement);
  return agrees && !canBeLuck(measurement) && !canBeLuck({ higher, lower });
}
