import {
  measureEditPerformance,
  type EditPerformanceComparison,
} from '../../../teaching/model-check/measure-edit-performance.js';
import {
  searchForCounterexample,
  type ModelCheckQuery,
  type ModelCheckResult,
} from '../../../teaching/model-check/find-counterexample.js';

/** The parts of the result that have changed. Worker messages are copied, so a counterexample is only sent once. */
export type SearchProgressUpdate = Partial<
  ModelCheckResult & { readonly costs: EditPerformanceComparison }
>;

/**
 * Searches, and measures the cost of the edits as soon as there is a first result, so that a stopped search has costs
 * too. The costs of an edit that is unsafe or gets stuck do not matter. Yields an update if something changed, otherwise undefined.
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

/** Searching all runs with this many steps is faster than measuring the costs. */
const STEPS_BEFORE_COSTS = 2;
