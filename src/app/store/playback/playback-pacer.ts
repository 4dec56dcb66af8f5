import { isAtNews } from '../../../core/history/activity.js';
import type { Moment } from '../../../core/history/moment.js';
import { compareRunPoints, isNextEventPast } from '../../../core/history/run-point.js';
import { axisOf, SLOT_LENGTH, type RunAxis } from '../../../core/history/run-axis.js';
import { ANNOTATION_LIFETIME_MS } from '../../../teaching/annotations/highlight.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import type { AppState } from '../state/app-state.js';
import { animationPauseMs, pausesForAnimations } from './visible-highlight.js';
import {
  planUniformFastForward,
  planFastForward,
  type FastForwardPlan,
  type HighlightPause,
} from './fast-forward.js';
import type { HighlightFinder } from './highlight-finder.js';
import {
  animationTimeScaleAt,
  DEFAULT_PLAYBACK_SPEED,
  gapSpeedFor,
} from '../state/playback-speeds.js';
import {
  type BranchHistory,
  type FoldCrossing,
  isGapBetweenMessages,
  type MomentSource,
  type PlaybackSpeeds,
  type Playhead,
} from '../state/playhead.js';
import { planIdleCrossings, travelTimeMs } from './idle-crossings.js';
import { readingTimeMs } from './stop-reading-time.js';
import { momentAtStop } from './scenario-stops.js';
import { hintBeforeStop } from './stop-hint.js';
import { findFoldEndingAfter, type Fold } from './folds.js';

/** The part of a scenario from one stop to the next. */
interface Stretch {
  readonly from: StoryStop;
  readonly stop: StoryStop;
  /**
   * The real ms from the stretch's start to its first highlight animation, at the default speed. Without an animation,
   * it is the duration of the whole stretch.
   */
  readonly untilFirstHighlightMs: number;
  readonly fastForward: FastForwardPlan | null;
  /** The waits that are shortened. It is null for a written stop, whose waits are intended. */
  readonly idleCrossings: readonly FoldCrossing[] | null;
}

/**
 * The most events to look ahead when planning a fast-forward. A longer stretch plays normally, because planning would
 * block the page.
 */
const MAX_EVENTS_PLANNED = 3000;
/** Real time to notice a new headline. */
const NOTICING_MS = 300;
/** A demonstration's text describes what is playing, so it is read along instead of beforehand. */
const MAX_SET_UP_WAIT_MS = 1400;
/** The longest that playback takes to cross a fold, in real ms. */
const CROSSING_MS = 2000;
/** The lowest speed in a long wait. News can divide a wait, and each part should not take `CROSSING_MS`. */
const MIN_SPEED_IN_WAIT = 3 / 4;

/** Decides how fast a run plays and where its clock waits, on the page and in clips. */
export class PlaybackPacer {
  readonly #branch: BranchHistory & Pick<MomentSource, 'nextAt'>;
  readonly #highlightFinder: HighlightFinder;
  readonly #comingStop: (state: AppState) => StoryStop | null;
  readonly #foldsOf: (state: AppState) => readonly Fold[];
  readonly #stretches = new WeakMap<StoryStop, Stretch>();

  constructor(
    branch: BranchHistory & Pick<MomentSource, 'nextAt'>,
    highlightFinder: HighlightFinder,
    comingStop: (state: AppState) => StoryStop | null,
    foldsOf: (state: AppState) => readonly Fold[],
  ) {
    this.#branch = branch;
    this.#highlightFinder = highlightFinder;
    this.#comingStop = comingStop;
    this.#foldsOf = foldsOf;
  }

  /** Returns the playback speeds and animation durations that apply at the playhead's `time`, in ms. */
  speedsAt(state: AppState, time: number): PlaybackSpeeds {
    const { speed, preferences, highlight } = state;
    const axis = axisOf(state.branch);
    const highlightMs = (moment: Moment) => this.#highlightMs(state, moment);
    const fastForward = this.#fastForwardAt(state, time);
    const crossing = this.#nextCrossing(state, time);
    if (fastForward !== null) {
      const fast = speed * fastForward.factor;
      const faster = crossing && { ...crossing, speed: Math.max(fast, crossing.speed) };
      return { speed: fast, gapSpeed: fast, highlightMs, axis, crossing: faster };
    }
    // Playback normally speeds up while no message is in flight. Do not do that during a highlight, because the
    // highlight would disappear before it has been read.
    const isHighlightFresh =
      highlight !== null && time - highlight.latest.after.time < ANNOTATION_LIFETIME_MS.annotation;
    const skipsGaps = preferences.skipQuiet && (!isHighlightFresh || !pausesForAnimations(state));
    const gapSpeed = skipsGaps ? gapSpeedFor(speed) : speed;
    return { speed, gapSpeed, highlightMs, axis, crossing };
  }

  /**
   * Plans the way through the next wait or fold. A quiet stretch ends with the recorded run, because the present plays
   * normally.
   */
  #nextCrossing(state: AppState, time: number): FoldCrossing | undefined {
    const waits = state.preferences.skipQuiet ? this.#stretchOf(state)?.idleCrossings : null;
    if (waits) {
      const wait = waits.find(({ to }) => to > time);
      return wait && { ...wait, speed: Math.max(wait.speed, state.speed) };
    }
    const end = state.branch.tip.world.time;
    const fold = state.playing ? findFoldEndingAfter(this.#foldsOf(state), time) : undefined;
    if (fold === undefined || (time >= end && !fold.isWait)) return undefined;
    const [from, to] = [fold.from, fold.isWait ? fold.to : Math.min(fold.causeAt, end)];
    const lowest = Math.max(gapSpeedFor(state.speed), fold.isWait ? MIN_SPEED_IN_WAIT : 0);
    return { from, to, speed: Math.max(lowest, (to - from) / CROSSING_MS) };
  }

  #isCrossingFold(state: AppState, time: number): boolean {
    return (this.#nextCrossing(state, time)?.from ?? Infinity) <= time;
  }

  /**
   * Returns the playhead with which playback leaves a stop. Its `readingMs` delays playback, so that the user can read
   * the new headline first.
   */
  leaveStop(state: AppState, playhead: Playhead): Playhead {
    const stretch = this.#stretchOf(state);
    if (stretch === null || stretch.stop.explains) return playhead;
    const { language } = state.preferences;
    const hintMs = readingTimeMs(hintBeforeStop(stretch.stop, language), language);
    const neededMs =
      NOTICING_MS + Math.min(hintMs, stretch.stop.pauses ? MAX_SET_UP_WAIT_MS : Infinity);
    const freeMs =
      this.#fastForwardAt(state, playhead.time) === null
        ? (stretch.untilFirstHighlightMs * DEFAULT_PLAYBACK_SPEED) / state.speed
        : 0;
    return { ...playhead, readingMs: Math.max(0, neededMs - freeMs) };
  }

  isFastForwarding(state: AppState, { time }: Playhead): boolean {
    return (
      !state.isAtStop &&
      (this.#isCrossingFold(state, time) || this.#fastForwardAt(state, time) !== null)
    );
  }

  /**
   * Returns whether the current highlight is skipped, because it is fast-forwarded or was already shown at the last
   * stop.
   */
  isHighlightSkipped(state: AppState): boolean {
    if (state.highlight && this.#isCrossingFold(state, state.highlight.latest.after.time))
      return true;
    const stretch = state.isAtStop || !pausesForAnimations(state) ? null : this.#stretchOf(state);
    if (stretch === null || state.highlight === null) return false;
    return !state.highlight.events.some(
      ({ after: { time, events } }) =>
        compareRunPoints({ at: time, events }, stretch.from) > 0 &&
        (this.#fastForwardAt(state, time)?.highlights.has(events) ?? true),
    );
  }

  #highlightMs(state: AppState, moment: Moment): number {
    if (this.#isCrossingFold(state, moment.world.time)) return 0;
    const fastForward = this.#fastForwardAt(state, moment.world.time);
    if (fastForward !== null)
      return (
        (fastForward.highlights.get(moment.world.events) ?? 0) * animationTimeScaleAt(state.speed)
      );
    const event = pausesForAnimations(state) ? this.#highlightFinder.lastEvent(moment) : undefined;
    return event === undefined
      ? 0
      : animationPauseMs(state, event, this.#highlightFinder.highlightMs(moment));
  }

  /**
   * Returns the fast-forward that applies at a time, or null. There is none if the user has slowed playback or turned
   * skipping off, since they want to see everything. Nor is there one if a fold already shortens the way to the stop.
   */
  #fastForwardAt(state: AppState, time: number): FastForwardPlan | null {
    const { speed, preferences } = state;
    if (speed < DEFAULT_PLAYBACK_SPEED || !preferences.skipQuiet) return null;
    const stretch = this.#stretchOf(state);
    if (stretch === null) return null;
    const fold = findFoldEndingAfter(this.#foldsOf(state), stretch.from.at);
    if (fold !== undefined && fold.from < stretch.stop.at) return null;
    const fastForward = pausesForAnimations(state)
      ? stretch.fastForward
      : planUniformFastForward(stretch.from.at, stretch.stop.at, speed);
    return fastForward !== null && time < fastForward.until ? fastForward : null;
  }

  #stretchOf(state: AppState): Stretch | null {
    const stop = state.playing ? this.#comingStop(state) : null;
    if (stop === null || state.lastStop === null) return null;
    const stretch =
      this.#stretches.get(stop) ?? this.#planStretch(state.lastStop, stop, axisOf(state.branch));
    this.#stretches.set(stop, stretch);
    return stretch;
  }

  #planStretch(from: StoryStop, stop: StoryStop, axis: RunAxis): Stretch {
    const { nextAt, peek } = this.#branch;
    const highlights: HighlightPause[] = [];
    const newsTimes = [from.at];
    const planWaits = (): Stretch['idleCrossings'] =>
      stop.explains ? planIdleCrossings([...newsTimes, stop.at]) : null;
    let moment = momentAtStop(from, this.#branch);
    let [totalMs, untilFirstHighlightMs] = [0, 0];
    for (let count = 0; count < MAX_EVENTS_PLANNED; count++) {
      const [start, end] = [
        Math.max(from.at, moment.world.time),
        Math.min(nextAt(moment), stop.at),
      ];
      const lastHighlightAt = highlights.at(-1)?.event.after.time ?? -Infinity;
      totalMs += playingTimeMs(moment, start, end, lastHighlightAt);
      if (highlights.length === 0) untilFirstHighlightMs = totalMs;
      if (isNextEventPast(stop, moment.world, nextAt(moment))) {
        const normalMs = stop.explains
          ? highlights.reduce((sum, { ms }) => sum + ms, travelTimeMs([...newsTimes, stop.at]))
          : totalMs;
        const fastForward = planFastForward(from.at, stop, highlights, normalMs);
        return { from, stop, untilFirstHighlightMs, fastForward, idleCrossings: planWaits() };
      }
      const before = moment;
      moment = peek(before);
      if (axis.hasSlot(moment.world.events)) totalMs += SLOT_LENGTH / DEFAULT_PLAYBACK_SPEED;
      this.#highlightFinder.addEvent(before, moment);
      const [event, ms] = [
        this.#highlightFinder.lastEvent(moment),
        this.#highlightFinder.highlightMs(moment),
      ];
      if (event !== undefined && ms > 0) highlights.push({ event, ms });
      if (ms > 0 && isAtNews(moment)) newsTimes.push(moment.world.time);
      totalMs += ms;
    }
    return { from, stop, untilFirstHighlightMs, fastForward: null, idleCrossings: planWaits() };
  }
}

/**
 * Estimates how many real ms playback takes from `from` to `to` at the default speed, if no event lies in between. The
 * arguments are simulated times in ms.
 */
function playingTimeMs(moment: Moment, from: number, to: number, lastHighlightAt: number): number {
  const quietFrom = isGapBetweenMessages(moment)
    ? Math.max(from, lastHighlightAt + ANNOTATION_LIFETIME_MS.annotation)
    : to;
  const quiet = Math.max(0, to - quietFrom);
  const speed = DEFAULT_PLAYBACK_SPEED;
  return (to - from - quiet) / speed + quiet / gapSpeedFor(speed);
}
