import type { Moment } from '../../core/history/moment.js';
import {
  isQuietPeriod,
  SLOWDOWN_BEFORE_EVENT_MS,
  type PlaybackSpeeds,
  type Playhead,
} from './playhead.js';
import { quietPeriodSpeed } from './playback-speeds.js';
import type { Raftarium } from './store.js';

/** A future event of a playing run, or the place at which it pauses. */
export interface UpcomingEvent {
  readonly moment: Moment;
  /** The real time until then, in ms. */
  readonly delayMs: number;
  readonly pauses: boolean;
  /** The simulated time after some real ms, which must fall between the previous event and this one. */
  readonly simulatedTimeAfter: (realMs: number) => number;
}

/** The next events of a playing run, without moving there. Ends where the run pauses. */
export function* upcomingEvents(raftarium: Raftarium): Generator<UpcomingEvent> {
  const { speed, preferences } = raftarium.store.getState();
  const pace = { speed, quietSpeed: preferences.skipQuiet ? quietPeriodSpeed(speed) : speed };
  const [run, source, branch] = [raftarium.run(), raftarium.runSource(), raftarium.branch()];
  let playhead = raftarium.visiblePlayhead();
  const { length: violationCount } = playhead.moment.safety.violations;
  const stopTime = raftarium.comingStop()?.at ?? Infinity;
  for (let totalMs = 0; ;) {
    const elapsedMs = totalMs;
    const time = Math.min(source.nextAt(branch.id, playhead.moment), stopTime);
    if (time === Infinity) return;
    const { realDurationMs, simulatedTimeIn } = timingUntil(playhead, time, pace);
    const delayMs = elapsedMs + realDurationMs;
    const nextMoment =
      source === run
        ? run.peek(branch.id, playhead.moment)
        : source.next(branch.id, playhead.moment);
    const moment = time === stopTime ? playhead.moment : nextMoment;
    const pauses = time === stopTime || moment.safety.violations.length > violationCount;
    yield {
      moment,
      delayMs,
      pauses,
      simulatedTimeAfter: (realMs) => simulatedTimeIn(realMs - elapsedMs),
    };
    if (pauses) return;
    playhead = { moment, time };
    totalMs = delayMs;
  }
}

/** The real time until the next event is due, and a function from real to simulated time until then. */
function timingUntil(
  { moment, time }: Playhead,
  due: number,
  { speed, quietSpeed }: PlaybackSpeeds,
) {
  const quietMs = isQuietPeriod(moment.world)
    ? Math.max(0, due - SLOWDOWN_BEFORE_EVENT_MS - time)
    : 0;
  return {
    realDurationMs: quietMs / quietSpeed + Math.max(0, due - time - quietMs) / speed,
    simulatedTimeIn: (realMs: number) =>
      time +
      Math.min(realMs * quietSpeed, quietMs) +
      Math.max(0, realMs - quietMs / quietSpeed) * speed,
  };
}
