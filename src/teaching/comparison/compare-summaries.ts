import { deepEqual } from 'fast-equals';
import type { SetupComparison } from './compare-setups.js';
import type { RunSummary } from './run-summary.js';

/** A figure of a run for which less is better. It is null where the two runs cannot be compared by it. */
type Measure = (run: RunSummary, other: RunSummary) => number | null;

const failuresOf = ({ refused, unanswered }: RunSummary): number => refused + unanswered;

/**
 * True if a run's additional elections are no cost: they ended a standstill that lasts in the other run, or they are the
 * vain attempts of a leader that has rightly stepped down.
 */
function areElectionsHarmless(run: RunSummary, other: RunSummary): boolean {
  if (other.isBlockedAtEnd && !run.isBlockedAtEnd) return true;
  return hasResignedInstead(run, other) && run.wonElections <= other.wonElections;
}

/** True if a leader without a majority stepped down in one run, and still leads in the other. */
export const hasResignedInstead = ({ resigned }: RunSummary, other: RunSummary): boolean =>
  resigned !== null && other.cutOffLeaders.includes(resigned);

/** The measures, most important first. */
const MEASURES = {
  violation: ({ violation }) => Number(violation !== null),
  confirmedLost: ({ confirmedLost }) => confirmedLost,
  diskLoss: ({ diskLoss }) => diskLoss?.nodes.length ?? 0,
  blockedMs: ({ blockedMs }) => blockedMs,
  failedRequests: failuresOf,
  elections: (run, other) =>
    run.elections > other.elections && areElectionsHarmless(run, other) ? null : run.elections,
  cutOffLeaders: ({ cutOffLeaders }) => cutOffLeaders.length,
  unconfirmedLost: ({ unconfirmedLost }) => unconfirmedLost,
  // A request that fails has no time, so a run with more failures would seem faster.
  slowestAnswerMs: (run, other) =>
    failuresOf(run) === failuresOf(other) ? run.slowestAnswerMs : null,
  longestRepairMs: ({ longestRepairMs }) => longestRepairMs,
} satisfies Record<string, Measure>;

export type MeasureName = keyof typeof MEASURES;

export interface RunDifference {
  readonly measure: MeasureName;
  readonly before: number;
  readonly after: number;
}

export interface ComparisonVerdict {
  readonly result: 'better' | 'worse' | 'mixed' | 'similar' | 'same';
  /** At most two, most important first. If the result is mixed, one is a gain and one a loss. */
  readonly differences: readonly RunDifference[];
}

/** A smaller relative difference can come from the random timeouts and latencies. */
const MIN_RELATIVE_DIFFERENCE = 0.25;
/** The same holds for times that differ by no more than this many ms. */
const MAX_JITTER_MS = 30;

/** Returns the difference in a figure that chance can cause, however small the figure is. */
function jitterOf(measure: MeasureName, heartbeatInterval: number): number {
  // After a fault, a repair also waits for the next heartbeat.
  if (measure === 'longestRepairMs') return MAX_JITTER_MS + heartbeatInterval;
  return measure.endsWith('Ms') ? MAX_JITTER_MS : 0;
}

const isClear = ({ measure, before, after }: RunDifference, heartbeatInterval: number): boolean =>
  Math.abs(after - before) >
  Math.max(MIN_RELATIVE_DIFFERENCE * Math.max(before, after), jitterOf(measure, heartbeatInterval));

const isGain = ({ before, after }: RunDifference): boolean => after < before;

/** Judges how a run with a changed setup went, compared with the original. */
export function compareSummaries({
  without: { summary: original },
  with: { summary: changed },
  heartbeatInterval,
}: SetupComparison): ComparisonVerdict {
  const all = (Object.entries(MEASURES) as [MeasureName, Measure][]).flatMap(([measure, of]) => {
    const [before, after] = [of(original, changed), of(changed, original)];
    return before === null || after === null || before === after ? [] : { measure, before, after };
  });
  const [first, ...others] = all.filter((one) => isClear(one, heartbeatInterval));
  if (first === undefined)
    return {
      result: deepEqual(original, changed) ? 'same' : 'similar',
      differences: all.slice(0, 1),
    };
  const opposite = others.find((one) => isGain(one) !== isGain(first));
  if (opposite !== undefined) return { result: 'mixed', differences: [first, opposite] };
  return {
    result: isGain(first) ? 'better' : 'worse',
    differences: [first, ...others.slice(0, 1)],
  };
}
