import type { Moment } from '../../../core/history/moment.js';
import type { Run } from '../../../core/history/run.js';
import {
  finalizeExpectationStatuses,
  expectationDeadline,
  updateExpectationStatuses,
  type Expectation,
  type ExpectationStatuses,
} from '../../../teaching/scenarios/expectation.js';

/** The final status of each expectation if the branch continues from a moment without any action. */
export function finalExpectationStatuses(
  run: Run,
  branch: number,
  from: Moment,
  expectations: readonly Expectation[],
  soFar: ExpectationStatuses,
): ExpectationStatuses {
  const end = Math.max(...expectations.map(expectationDeadline).filter(Number.isFinite));
  let [last, statuses] = [from, soFar];
  while (run.nextAt(branch, last) <= end) {
    const moment = run.peek(branch, last);
    statuses = updateExpectationStatuses(expectations, statuses, last, moment);
    last = moment;
  }
  return finalizeExpectationStatuses(expectations, statuses, last, end);
}
