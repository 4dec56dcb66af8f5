import { findCurrentSplit } from '../../../teaching/explain/current-split.js';
import type { PastMoments } from '../../../teaching/spans/span-events.js';
import type { Moment } from '../../../core/history/moment.js';
import { SLOT_LENGTH, type RunAxis } from '../../../core/history/run-axis.js';
import type { RunSource } from '../../../core/history/run-source.js';
import { isInFlight } from '../../../core/simulation/exchange.js';
import type { QuietSummary } from '../../../teaching/spans/quiet-summary.js';
import type { Run } from '../../../core/history/run.js';

/** A moment and the time of the playhead, which is between the moment's last event and the next one. */
export interface Playhead {
  readonly moment: Moment;
  /** Simulated ms, with a fraction, since the playhead moves smoothly between events. */
  readonly time: number;
  /**
   * The progress of the highlight animation for the moment's event, from 0 to 1. Simulated time is paused meanwhile.
   * The field is absent once the animation ends.
   */
  readonly highlightProgress?: number;
  /** The remaining real ms for which playback waits after a stop, so that the headline can be read. */
  readonly readingMs?: number;
  /** If the next event was chosen by hand, how far the playhead has moved through that event's slot, from 0 to 1. */
  readonly slotProgress?: number;
  /** The number of events that the user's move to this playhead covered. If it is absent, it is derived from the run. */
  readonly spanLength?: number;
  /** What the step to this playhead skipped, if it crossed a fold. */
  readonly skipped?: QuietSummary;
  /** The number of the stop that is shown, if several share this moment, as a question and its answer do. */
  readonly stopNumber?: number | undefined;
  /** Set if the user paused playback here, and has not moved since. */
  readonly isPausedByUser?: true;
}

export const playheadPositionOn = (
  axis: RunAxis,
  { moment, time, slotProgress = 0 }: Playhead,
): number => axis.positionOf(time, moment.world.events) + slotProgress * SLOT_LENGTH;

/** Returns the playhead for a paused run, which waits neither for an animation nor for the user to read a headline. */
export const pausedPlayhead = (playhead: Playhead): Playhead =>
  (playhead.highlightProgress ?? playhead.readingMs ?? playhead.slotProgress) === undefined
    ? playhead
    : { moment: playhead.moment, time: playhead.time };

/** Finds the moments that follow: recorded ones or, at the end of a run, new ones. */
export interface MomentSource {
  /** The time of the next moment in ms; Infinity if there is none. */
  readonly nextAt: (moment: Moment) => number;
  readonly next: (moment: Moment) => Moment;
}

/** The past of the current branch. */
export interface BranchHistory extends PastMoments {
  /** The oldest moment that is still available. */
  readonly first: () => Moment;
  readonly atTime: (time: number) => Moment;
}

/** Returns the moment after a number of events, which may lie beyond the recorded part of a branch. */
export function peekAtEvent(
  source: RunSource,
  branch: number,
  events: number,
  peek: BranchHistory['peek'],
): Moment {
  let moment = source.branch(branch).tip;
  if (events <= moment.world.events) return source.at(branch, events);
  for (let count = moment.world.events; count < events; count++) moment = peek(moment);
  return moment;
}

/** Returns the history of a run's branch, which can look beyond the recorded part without extending it. */
export function historyOfBranch(run: Run, id: number): BranchHistory {
  const peek = (moment: Moment): Moment => run.peek(id, moment);
  return {
    first: () => run.at(id, 0),
    at: (events) => peekAtEvent(run, id, events, peek),
    atTime: (time) => run.atTime(id, time),
    peek,
  };
}

/** The speed of a run in simulated ms per real ms, in general and while no message is in flight. */
export interface PlaybackSpeeds {
  readonly speed: number;
  readonly gapSpeed: number;
  /** The real time in ms for which the clock stands still at a moment's event. */
  readonly highlightMs: (moment: Moment) => number;
  /** Playback moves through the slots of this axis at `speed`. */
  readonly axis: RunAxis;
  /** The recorded fold that playback is crossing or will reach next. */
  readonly crossing?: FoldCrossing | undefined;
}

/** A range of simulated ms that plays at its own speed. */
export interface FoldCrossing {
  readonly from: number;
  readonly to: number;
  readonly speed: number;
}

/**
 * Playback speeds up while no message is in flight. Normal speed resumes this many simulated ms before the next event.
 */
const SLOWDOWN_BEFORE_EVENT_MS = 3;

/**
 * The reason why playback stopped early in a frame. `time-slice` means that there are too many events for the page to
 * keep up, so time passes more slowly.
 */
type InterruptionReason =
  | 'scenario-stop'
  | 'question'
  | 'election-result'
  | 'shared-end'
  | 'violation'
  | 'panic'
  | 'demonstration-end'
  | 'unread-headline'
  | 'time-slice';

/**
 * The result of playing one event. `moment` is the state after the event, or the unchanged state if playback was
 * interrupted before the event.
 */
export interface PlayedEvent {
  readonly moment: Moment;
  readonly interruptedBy?: InterruptionReason;
}

/** In real ms. A rounding error is too little to move the clock, so playback would be back at the stop that it is leaving. */
const MIN_MOVING_MS = 0.001;

/**
 * Moves the playhead by some real time. `playEvent` is called for every event that becomes due. `stopsAfter` says that
 * `playEvent` will not play the next event, so that its message does not start to travel either. `endsWith`
 * says that playback pauses as soon as an event has been animated.
 */
export function advancePlayhead(
  from: Playhead,
  realMs: number,
  speeds: PlaybackSpeeds,
  moments: MomentSource,
  playEvent = (moment: Moment): PlayedEvent => ({ moment: moments.next(moment) }),
  stopsAfter: (moment: Moment) => boolean = () => false,
  endsWith: (moment: Moment) => boolean = () => false,
): Playhead & PlayedEvent {
  const { speed, highlightMs, axis } = speeds;
  let { moment, time, highlightProgress, slotProgress = 0 } = from;
  let remainingMs = realMs - (from.readingMs ?? 0);
  if (from.readingMs !== undefined && remainingMs < MIN_MOVING_MS)
    return { moment, time, readingMs: Math.max(0, -remainingMs) };
  for (;;) {
    if (highlightProgress !== undefined) {
      const durationMs = highlightMs(moment);
      const leftMs = (1 - highlightProgress) * durationMs;
      if (remainingMs < leftMs)
        return { moment, time, highlightProgress: highlightProgress + remainingMs / durationMs };
      if (endsWith(moment)) return { moment, time, interruptedBy: 'question' };
      remainingMs -= leftMs;
      highlightProgress = undefined;
    }
    if (remainingMs <= 0) return { moment, time, ...(slotProgress > 0 && { slotProgress }) };
    const nextEventAt = moments.nextAt(moment);
    const { rate, until } = paceAt(time, moment, nextEventAt, speeds);
    if (until > time + remainingMs * rate) return { moment, time: time + remainingMs * rate };
    remainingMs = Math.max(0, remainingMs - Math.max(0, until - time) / rate);
    time = Math.max(time, until);
    if (until < nextEventAt) continue;
    if (axis.hasSlot(moment.world.events + 1) && !stopsAfter(moment)) {
      const durationMs = SLOT_LENGTH / speed;
      slotProgress += remainingMs / durationMs;
      if (slotProgress < 1) return { moment, time, slotProgress };
      [remainingMs, slotProgress] = [(slotProgress - 1) * durationMs, 0];
    }
    const played = playEvent(moment);
    if (played.interruptedBy !== undefined) return { ...played, time };
    ({ moment } = played);
    highlightProgress = 0;
  }
}

/** Returns the speed at a time, and the time up to which it applies. That is the next event's time at the latest. */
function paceAt(
  time: number,
  moment: Moment,
  nextEventAt: number,
  { speed, gapSpeed, crossing }: PlaybackSpeeds,
): { readonly rate: number; readonly until: number } {
  if (crossing !== undefined && crossing.from <= time && time < crossing.to)
    return { rate: crossing.speed, until: Math.min(nextEventAt, crossing.to) };
  const slowsAt = nextEventAt - SLOWDOWN_BEFORE_EVENT_MS;
  return gapSpeed > speed && time < slowsAt && isGapBetweenMessages(moment)
    ? { rate: gapSpeed, until: slowsAt }
    : { rate: speed, until: nextEventAt };
}

/**
 * Advances the playhead to a simulated time in ms. `shouldStop` is called after each event, and can end the advance
 * early.
 */
export function advancePlayheadTo(
  from: Playhead,
  time: number,
  moments: MomentSource,
  shouldStop: () => boolean = () => false,
): Playhead {
  let { moment } = from;
  while (moments.nextAt(moment) <= time) {
    moment = moments.next(moment);
    if (shouldStop()) return { moment, time: Math.max(from.time, moment.world.time) };
  }
  return { moment, time: Math.max(time, moment.world.time) };
}

/** True if there is nothing to watch: no message is in flight, and no timers race to settle a split vote. */
export function isGapBetweenMessages(moment: Moment): boolean {
  return !moment.world.exchanges.some(isInFlight) && findCurrentSplit(moment) === null;
}
