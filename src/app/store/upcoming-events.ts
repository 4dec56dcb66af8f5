import type { Moment } from '../../core/history/moment.js';
import { lettersOf } from './view-actions.js';
import { isQuiet, LEAD, type Pace, type Playhead } from './playback.js';
import { quietSpeed } from './speeds.js';
import type { Raftarium } from './store.js';

/** A future event of a playing run, or the place at which it pauses. */
export interface Coming {
  readonly moment: Moment;
  /** The real time until then, in ms. */
  readonly after: number;
  readonly pauses: boolean;
  /** The simulated time after some real ms, which must fall between the previous event and this one. */
  readonly timeAfter: (realMs: number) => number;
}

/** The next events of a playing run, without moving there. Ends where the run pauses. */
export function* outlook(raftarium: Raftarium): Generator<Coming> {
  const { speed, preferences, subject, watched } = raftarium.store.getState();
  const pace = { speed, quiet: preferences.skipQuiet ? quietSpeed(speed) : speed };
  const [run, shown, branch] = [raftarium.run(), raftarium.chronicle(), raftarium.branch()];
  let at = raftarium.visible();
  const { length } = at.moment.safety.violations;
  const letters = watched === null && subject !== null ? lettersOf(subject, branch) : [];
  const letter = Math.min(...letters.map(([, time]) => time).filter((time) => time > at.time));
  for (let before = 0; ;) {
    const passed = before;
    const time = Math.min(shown.nextAt(branch.id, at.moment), letter);
    if (time === Infinity) return;
    const { takes, timeIn } = wayTo(at, time, pace);
    const after = passed + takes;
    const grows = shown === run ? run.peek(branch.id, at.moment) : shown.next(branch.id, at.moment);
    const moment = time === letter ? at.moment : grows;
    const pauses = time === letter || moment.safety.violations.length > length;
    yield { moment, after, pauses, timeAfter: (realMs) => timeIn(realMs - passed) };
    if (pauses) return;
    at = { moment, time };
    before = after;
  }
}

/** The real time until the next event is due, and a function from real to simulated time until then. */
function wayTo({ moment, time }: Playhead, due: number, { speed, quiet }: Pace) {
  const skipped = isQuiet(moment.world) ? Math.max(0, due - LEAD - time) : 0;
  return {
    takes: skipped / quiet + Math.max(0, due - time - skipped) / speed,
    timeIn: (realMs: number) =>
      time + Math.min(realMs * quiet, skipped) + Math.max(0, realMs - skipped / quiet) * speed,
  };
}
