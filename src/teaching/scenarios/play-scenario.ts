import type { Moment } from '../../core/history/moment.js';
import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import {
  SavedRunReplayer,
  type ReplayEventCountMismatch,
} from '../../core/history/saved-run-replayer.js';
import type { ScenarioDocument } from './scenario-document.js';
import {
  initialExpectationStatuses,
  finalizeExpectationStatuses,
  expectationDeadline,
  updateExpectationStatuses,
  type Goal,
  type ExpectationStatuses,
} from './expectation.js';

/** The end of a scenario: its expectations, last moment, and time in ms. */
export interface ScenarioOutcome {
  readonly statuses: ExpectationStatuses;
  readonly last: Moment;
  readonly time: number;
  /** The first difference from the saved run. */
  readonly difference: ReplayEventCountMismatch | null;
}

/**
 * Plays a scenario and calls `onMoment` for every moment. It runs until the last command, the last expectation's
 * deadline or `until` (in ms), whichever is latest. Throws a RangeError if that takes too many events.
 */
export function playScenario(
  { run: data, view, from = 0 }: ScenarioDocument,
  expectations: readonly Goal[],
  onMoment: (moment: Moment) => void = () => {},
  until = 0,
): ScenarioOutcome {
  const replay = SavedRunReplayer.of(data);
  const { run } = replay;
  const { id, tip } = run.branches[view.branch] ?? run.branch(0);
  const commandTimes = data.origin.agenda?.map(({ at }) => at) ?? [];
  const time = Math.max(
    until,
    from,
    tip.world.time,
    ...commandTimes,
    ...expectations.map(expectationDeadline),
  );
  // Replay up to the saved playback position, only to record any difference from the saved event count.
  runGeneratorToEnd(replay.findViewMoment(view));
  let last = run.at(id, 0);
  let statuses = initialExpectationStatuses(expectations, last);
  onMoment(last);
  while (run.nextAt(id, last) <= time) {
    const moment = run.next(id, last);
    statuses = updateExpectationStatuses(expectations, statuses, last, moment);
    last = moment;
    onMoment(last);
  }
  return {
    statuses: finalizeExpectationStatuses(expectations, statuses, last, time),
    last,
    time,
    difference: replay.difference,
  };
}
