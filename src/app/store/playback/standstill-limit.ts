/*
 * Keeps the clock of a playing run from standing still for so long that the page seems to hang. Highlights and unread
 * titles share one allowance of just under 3 seconds. For example, if a title holds the clock for 2 seconds before a
 * vote arrives, the vote's highlight gets the remaining 0.8 seconds instead of its usual 1.6.
 */
import type { Moment } from '../../../core/history/moment.js';
import { nextEventAt } from '../../../core/simulation/world.js';
import { HIGHLIGHT_ANIMATION_MS } from '../../../teaching/annotations/annotate-event.js';
import type { AppState } from '../state/app-state.js';
import { animationTimeScaleAt } from '../state/playback-speeds.js';
import type { PlaybackSpeeds, Playhead } from '../state/playhead.js';
import { followsLessonStep } from '../modes/lesson-view.js';
import { nextStop } from './scenario-stops.js';

/** The allowance in real ms at the default speed. It leaves room for a slow frame at either end. */
const MAX_STANDSTILL_MS = 2800;
/** A twitch of the clock does not look like movement. It takes this many real ms to earn the whole allowance back. */
const RECOVERY_MS = 300;

/** A scenario's author and a lesson's step choose their own pace, and their stops show that the page waits. */
const hasOwnPace = (state: AppState): boolean =>
  followsLessonStep(state) || (state.runDescription !== null && nextStop(state) !== null);

/** The real ms that a highlight leaves for a conclusion's title, which appears only after it. */
const CONCLUSION_MS = 1100;
/** The simulated ms that one slow frame can cover at the default speed. */
const SLOW_FRAME_SIMULATED_MS = 2;

/** If the next event follows a conclusion at once, the clock cannot earn any time for its title in between. */
const reservedMsAt = ({ world, record }: Moment): number =>
  record.outcomes.last()?.event === world.events &&
  nextEventAt(world) - world.time <= SLOW_FRAME_SIMULATED_MS
    ? CONCLUSION_MS
    : 0;

export class StandstillLimit {
  /** The real ms since the clock last moved. Like all fields, it is scaled to the default speed. */
  #stillMs = 0;
  /** The part of the allowance that is used up. It includes earlier standstills that only a twitch has ended. */
  #usedMs = 0;
  /** The latest highlight. Its length is fixed when it begins, so that its animation runs evenly. */
  #highlight: { readonly moment: Moment; readonly maxMs: number } | null = null;

  /** Restores the whole allowance, because the page has shown that it is paused or held. */
  reset(): void {
    [this.#stillMs, this.#usedMs] = [0, 0];
  }

  /** Counts a frame of `realMs` in which playback went from one playhead to another. */
  count({ speed }: AppState, from: Playhead, to: Playhead, realMs: number): void {
    const ms = realMs / animationTimeScaleAt(speed);
    if (!Number.isFinite(ms)) return this.reset();
    const hasMoved = to.time !== from.time || to.slotProgress !== from.slotProgress;
    const changeMs = hasMoved ? (-ms * MAX_STANDSTILL_MS) / RECOVERY_MS : ms;
    this.#stillMs = hasMoved ? 0 : this.#stillMs + ms;
    this.#usedMs = Math.max(0, Math.min(MAX_STANDSTILL_MS, this.#usedMs + changeMs));
  }

  /**
   * Returns whether the clock may go on waiting for a title to be read. An intermediate title leaves time for the
   * highlight of the event that replaces it. An essential title may use the whole allowance, even after a twitch.
   */
  allowsReading(isEssential: boolean): boolean {
    return isEssential
      ? this.#stillMs < MAX_STANDSTILL_MS
      : this.#usedMs < MAX_STANDSTILL_MS - HIGHLIGHT_ANIMATION_MS.short;
  }

  /** Shortens each highlight to what is left of the allowance. */
  limitHighlights(state: AppState, speeds: PlaybackSpeeds): PlaybackSpeeds {
    if (hasOwnPace(state)) return speeds;
    const highlightMs = (moment: Moment): number => {
      if (this.#highlight?.moment !== moment)
        this.#highlight = {
          moment,
          maxMs: Math.max(0, MAX_STANDSTILL_MS - this.#usedMs - reservedMsAt(moment)),
        };
      const maxMs = this.#highlight.maxMs * animationTimeScaleAt(state.speed);
      return Math.min(speeds.highlightMs(moment), maxMs);
    };
    return { ...speeds, highlightMs };
  }
}
