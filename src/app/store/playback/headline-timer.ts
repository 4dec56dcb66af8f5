/*
 * Keeps each title of a playing run on the screen until it can be read. For example, "You crashed S3. Who will lead?"
 * needs about 2.4 seconds. If the next event would replace it after one second, the clock waits before that event, so
 * the picture does not get ahead of the words. `StandstillLimit` ends a wait that takes too long.
 */
import type { Moment } from '../../../core/history/moment.js';
import type { Headline } from '../../../i18n/phrases.js';
import { followsLessonStep } from '../modes/lesson-view.js';
import type { AppState } from '../state/app-state.js';
import { animationTimeScaleAt } from '../state/playback-speeds.js';
import { nextStop } from './scenario-stops.js';
import { readingTimeMs } from './stop-reading-time.js';
import { pausesForAnimations } from './visible-highlight.js';

/** Returns the headline that the page shows in a state. */
export type HeadlineReader = (state: AppState) => Headline;

/** The real ms to notice a new title, and the most that its second line adds. */
const NOTICING_MS = 1000;
const SECOND_LINE_MS = 2500;

/** A scenario, a lesson and the greeting pace their own texts, and fast playback is not meant to be read. */
const isReadAlong = (state: AppState): boolean =>
  pausesForAnimations(state) &&
  !state.showsGreeting &&
  !followsLessonStep(state) &&
  nextStop(state) === null;

/** True if a moment's event is an action, a wrong step, or the end of an election, a write or a repair. */
const isEssentialEvent = ({ world, deviations, record }: Moment): boolean =>
  world.event.kind === 'command' ||
  deviations.current !== null ||
  record.outcomes.last()?.event === world.events;

export class HeadlineTimer {
  readonly #peek: (moment: Moment) => Moment;
  readonly #headlineOf: HeadlineReader;
  /** The moment that was examined last, and its title. */
  #moment: Moment | null = null;
  #title = '';
  /** The real ms that the title still needs at the default speed, and the part of them that is for its second line. */
  #unreadMs = 0;
  #secondLineMs = 0;
  #isEssential = false;
  /** The last moment whose next event was found to replace the title. */
  #heldAt: Moment | null = null;

  constructor(peek: (moment: Moment) => Moment, headlineOf: HeadlineReader) {
    this.#peek = peek;
    this.#headlineOf = headlineOf;
  }

  /** True while an action, a wrong step or a conclusion has not been on the screen long enough to read its title. */
  get isEssentialTitleUnread(): boolean {
    return this.#isEssential && this.#unreadMs > this.#secondLineMs + NOTICING_MS / 2;
  }

  /** Counts real time for which the page has shown `state`, while the playhead was at `moment`. */
  count(state: AppState, moment: Moment, realMs: number): void {
    if (!isReadAlong(state)) return;
    this.#examine(state, moment);
    // The page can still show the previous title, for example until the deciding message's animation has ended.
    if (this.#unreadMs > 0 && this.#headlineOf(state).title === this.#title)
      this.#unreadMs -= realMs / animationTimeScaleAt(state.speed);
  }

  /** Returns true if the event after a moment would replace a title that has not been read. */
  holdsAfter(state: AppState, moment: Moment): boolean {
    // Nothing has happened yet at the start of a run, so its script need not wait.
    if (!isReadAlong(state) || moment.world.events === 0) return false;
    this.#examine(state, moment);
    if (this.#unreadMs <= 0) return false;
    const replacesTitle =
      this.#heldAt === moment ||
      this.#headlineAfterAnimation(state, this.#peek(moment)).title !== this.#title;
    if (replacesTitle) this.#heldAt = moment;
    return replacesTitle;
  }

  #headlineAfterAnimation(state: AppState, moment: Moment): Headline {
    const isShown = state.moment === moment && !state.isAnimatingHighlight;
    return this.#headlineOf(isShown ? state : { ...state, moment, isAnimatingHighlight: false });
  }

  #examine(state: AppState, moment: Moment): void {
    if (moment === this.#moment) return;
    this.#moment = moment;
    const { language } = state.preferences;
    const { title, why = '' } = this.#headlineAfterAnimation(state, moment);
    if (title === this.#title) return;
    this.#title = title;
    this.#isEssential = isEssentialEvent(moment);
    this.#secondLineMs = Math.min(readingTimeMs(why, language), SECOND_LINE_MS);
    this.#unreadMs = NOTICING_MS + readingTimeMs(title, language) + this.#secondLineMs;
  }
}
