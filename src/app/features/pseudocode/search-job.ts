import { costsOf, type Costs } from '../../../teaching/model-check/cost.js';
import {
  survivalOf,
  type Question,
  type Survival,
} from '../../../teaching/model-check/find-counterexample.js';

/** The parts of the result that have changed. Worker messages are copied, so a counterexample is only sent once. */
export type News = Partial<Survival & { readonly costs: Costs }>;

/**
 * Searches, and measures the cost of the edits as soon as there is a first result, so that a stopped search has costs
 * too. Yields an update if something changed, otherwise undefined.
 */
export function* surveyOf(question: Question): Generator<News | undefined, News> {
  const search = survivalOf(question);
  let told: Survival | null = null;
  let costs: Costs | null = null;
  for (;;) {
    const { done, value } = search.next();
    const { broken, searched } = value;
    if (broken !== told?.broken) yield value;
    else yield searched === told.searched ? undefined : { searched };
    told = value;
    if (costs === null && (done === true || broken !== null || searched.steps >= SHORT)) {
      costs = yield* costsOf(question);
      yield { costs };
    }
    if (done === true) return {};
  }
}

/** Searching all runs with this many steps is faster than measuring the costs. */
const SHORT = 2;
