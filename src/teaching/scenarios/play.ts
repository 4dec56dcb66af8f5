import type { Moment } from '../../core/history/moment.js';
import { atOnce } from '../../core/util/run-to-end.js';
import { Replay, type Difference } from '../../core/history/replay.js';
import type { ScenarioDocument } from './document.js';
import { begin, conclude, dueAt, follow, type Expectation, type Standings } from './expectation.js';

/** The end of a scenario: its expectations, last moment, and time in ms. */
export interface Ending {
  readonly standings: Standings;
  readonly last: Moment;
  readonly time: number;
  /** The first difference from the saved run. */
  readonly difference: Difference | null;
}

/**
 * Plays a scenario and passes on every moment. Ends after the last command and expectation, or at a later time in ms.
 * Throws a RangeError if that takes too many events.
 */
export function play(
  { run: data, view, from = 0 }: ScenarioDocument,
  expectations: readonly Expectation[],
  show: (moment: Moment) => void = () => {},
  until = 0,
): Ending {
  const replay = Replay.of(data);
  const { run } = replay;
  const { id, tip } = run.branches[view.branch] ?? run.branch(0);
  const script = data.origin.agenda?.map(({ at }) => at) ?? [];
  const time = Math.max(until, from, tip.world.time, ...script, ...expectations.map(dueAt));
  // Observing the run can reveal that it differs.
  atOnce(replay.look(view));
  let last = run.at(id, 0);
  let standings = begin(expectations, last);
  show(last);
  while (run.nextAt(id, last) <= time) {
    const moment = run.next(id, last);
    standings = follow(expectations, standings, last, moment);
    last = moment;
    show(last);
  }
  return {
    standings: conclude(expectations, standings, last, time),
    last,
    time,
    difference: replay.difference,
  };
}
