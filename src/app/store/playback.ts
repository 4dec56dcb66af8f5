import { situationOf } from '../../teaching/explain/situation.js';
import type { Moment } from '../../core/history/moment.js';
import { isFlying } from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';

/** A moment and the time of the playhead, which is between the moment's last event and the next one. */
export interface Playhead {
  readonly moment: Moment;
  /** Simulated ms, with a fraction, since the playhead moves smoothly between events. */
  readonly time: number;
}

/** Finds the moments that follow: recorded ones or, at the end of a run, new ones. */
export interface Course {
  /** The time of the next moment in ms; Infinity if there is none. */
  readonly nextAt: (moment: Moment) => number;
  readonly next: (moment: Moment) => Moment;
}

/** The speed of a run in simulated ms per real ms, in general and while no message is in flight. */
export interface Pace {
  readonly speed: number;
  readonly quiet: number;
}

/** A fast-forwarded quiet period ends this long before the next event. */
export const LEAD = 3;

/** Stops the playhead before or after the event that follows a moment. */
export interface Stops {
  readonly before: (moment: Moment) => boolean;
  readonly after: (moment: Moment) => boolean;
}

/** Moves the playhead by some real time. `stops` is called for every moment on the way. */
export function glide(
  from: Playhead,
  realMs: number,
  { speed, quiet }: Pace,
  course: Course,
  stops: Stops,
): Playhead {
  let { moment, time } = from;
  let left = realMs;
  while (left > 0) {
    const due = course.nextAt(moment);
    const skips = quiet > speed && time < due - LEAD && isQuiet(moment.world);
    const rate = skips ? quiet : speed;
    const until = skips ? due - LEAD : due;
    if (until > time + left * rate) return { moment, time: time + left * rate };
    left -= Math.max(0, until - time) / rate;
    time = Math.max(time, until);
    if (skips) continue;
    if (stops.before(moment)) break;
    moment = course.next(moment);
    if (stops.after(moment)) break;
  }
  return { moment, time };
}

/** `time` is in simulated ms. `shouldStop` is called after each event and can end this early. */
export function runTo(
  from: Playhead,
  time: number,
  course: Course,
  isOver: () => boolean = () => false,
): Playhead {
  let { moment } = from;
  while (course.nextAt(moment) <= time) {
    moment = course.next(moment);
    if (isOver()) return { moment, time: Math.max(from.time, moment.world.time) };
  }
  return { moment, time: Math.max(time, moment.world.time) };
}

/** True if there is nothing to watch: no message is in flight, and no timers race to settle a split vote. */
export function isQuiet(world: World): boolean {
  return !world.exchanges.some(isFlying) && situationOf(world).kind !== 'split';
}
