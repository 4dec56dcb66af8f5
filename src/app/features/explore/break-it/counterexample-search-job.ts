import {
  measureEditPerformance,
  type EditPerformanceComparison,
} from '../../../../teaching/model-check/measure-edit-performance.js';
import {
  searchForCounterexample,
  type ModelCheckQuery,
  type ModelCheckResult,
} from '../../../../teaching/model-check/find-counterexample.js';

/** The parts of the result that have changed. Worker messages are copied, so a counterexample is only sent once. */
export type SearchProgressUpdate = Partial<
  ModelCheckResult & { readonly costs: EditPerformanceComparison }
>;

/**
 * Searches for a counterexample. Yields an update if something changed, and otherwise undefined. The performance cost
 * of the edited rules is measured early, so that it is available even if the user stops the search. The measurement is
 * skipped if the edits are unsafe or stall the cluster.
 */
export function* runSearchJob(
  question: ModelCheckQuery,
): Generator<SearchProgressUpdate | undefined, SearchProgressUpdate> {
  const search = searchForCounterexample(question);
  let lastReported: ModelCheckResult | null = null;
  let costs: EditPerformanceComparison | null = null;
  for (;;) {
    const { done, value } = search.next();
    const { broken, stall, searched } = value;
    const hasNewFinding = broken !== lastReported?.broken || stall !== lastReported.stall;
    if (hasNewFinding) yield value;
    else yield searched === lastReported?.searched ? undefined : { searched };
    lastReported = value;
    const hasFirstResult = done === true || searched.steps >= STEPS_BEFORE_COSTS;
    const hasCounterexample = (broken ?? stall) !== null;
    if (costs === null && hasFirstResult && !hasCounterexample) {
      costs = yield* measureEditPerformance(question);
      yield { costs };
    }
    if (done === true) return {};
  }
}

/** The search depth after which performance is measured. Searching this far is faster than the measurement. */
const STEPS_BEFORE_COSTS = 2;
