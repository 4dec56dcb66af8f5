/*
 * Keeps each headline of a playing run on the screen until it can be read. If the next event would replace the title too
 * early, the clock waits before that event. The picture therefore never gets ahead of the words.
 */
import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import type { Moment } from '../../../core/history/moment.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import { loadedWords, type Language } from '../../../i18n/languages.js';
import { formatPhrases, type Headline } from '../../../i18n/phrases.js';
import { reportEpisode } from '../../../teaching/episodes/episode.js';
import { followsLessonStep } from '../modes/lesson-view.js';
import type { AppState } from '../state/app-state.js';
import { animationTimeScaleAt } from '../state/playback-speeds.js';
import type { Playhead } from '../state/playhead.js';
import { episodePhrases } from './episode-phrases.js';
import { nextStop } from './scenario-stops.js';
import { readingTimeMs } from './stop-reading-time.js';
import { pausesForAnimations } from './visible-highlight.js';

/** The real ms to notice a new title, and the most that its second line adds. */
const NOTICING_MS = 1000;
const SECOND_LINE_MS = 2500;

/** A scenario, a lesson and the greeting pace their own texts, and fast playback is not meant to be read. */
const isReadAlong = (state: AppState): boolean =>
  pausesForAnimations(state) &&
  !state.showsGreeting &&
  !followsLessonStep(state) &&
  nextStop(state) === null;

function headlineAt(moment: Moment, language: Language): Headline {
  const { facts } = loadedWords(language);
  const report = reportEpisode(moment);
  if (report.deviation !== null) return formatFactHeadline(facts, report.deviation.deviation);
  const { title, why } = episodePhrases(report, false);
  return { title: formatPhrases(facts, title), why: formatPhrases(facts, why) };
}

export class HeadlineTimer {
  readonly #peek: (moment: Moment) => Moment;
  readonly #language: () => Language;
  /** The moment that was examined last, and its title. */
  #moment: Moment | null = null;
  #title = '';
  /** The real ms that the title still needs at the default speed. */
  #unreadMs = 0;
  /** The event that brought the title. */
  #event = 0;
  /** The last moment whose next event was found to replace the title. */
  #heldAt: Moment | null = null;

  /** `language` must have been loaded, as the page's own language always is. */
  constructor(peek: (moment: Moment) => Moment, language: () => Language) {
    this.#peek = peek;
    this.#language = language;
  }

  /** Counts real time for which the page has shown a playhead. */
  count(state: AppState, { moment, highlightProgress }: Playhead, realMs: number): void {
    if (!isReadAlong(state)) return;
    this.#examine(moment);
    // The result of a message is not in the title until its animation has ended.
    const isWithheld =
      highlightProgress !== undefined &&
      moment.world.events === this.#event &&
      exchangeIdOfEvent(moment.world.event) !== null;
    if (!isWithheld) this.#unreadMs -= realMs / animationTimeScaleAt(state.speed);
  }

  /** Returns true if the event after a moment has to wait. */
  holdsAfter(state: AppState, moment: Moment): boolean {
    // Nothing has happened yet at the start of a run, so its script need not wait.
    if (!isReadAlong(state) || moment.world.events === 0) return false;
    this.#examine(moment);
    if (this.#unreadMs <= 0) return false;
    const replacesTitle =
      this.#heldAt === moment ||
      headlineAt(this.#peek(moment), this.#language()).title !== this.#title;
    if (replacesTitle) this.#heldAt = moment;
    return replacesTitle;
  }

  #examine(moment: Moment): void {
    if (moment === this.#moment) return;
    this.#moment = moment;
    const language = this.#language();
    const { title, why = '' } = headlineAt(moment, language);
    if (title === this.#title) return;
    this.#title = title;
    this.#event = moment.world.events;
    this.#unreadMs =
      NOTICING_MS +
      readingTimeMs(title, language) +
      Math.min(readingTimeMs(why, language), SECOND_LINE_MS);
  }
}
