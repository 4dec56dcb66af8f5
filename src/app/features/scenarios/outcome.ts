import type { Moment } from '../../../core/history/moment.js';
import type { Run } from '../../../core/history/run.js';
import {
  conclude,
  dueAt,
  follow,
  type Expectation,
  type Standings,
} from '../../../teaching/scenarios/expectation.js';

/** The final status of each expectation if the branch continues from a moment without any action. */
export function outcomeOf(
  run: Run,
  branch: number,
  from: Moment,
  all: readonly Expectation[],
  soFar: Standings,
): Standings {
  const end = Math.max(...all.map(dueAt).filter(Number.isFinite));
  let [last, standings] = [from, soFar];
  while (run.nextAt(branch, last) <= end) {
    const moment = run.peek(branch, last);
    standings = follow(all, standings, last, moment);
    last = moment;
  }
  return conclude(all, standings, last, end);
}
