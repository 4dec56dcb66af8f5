import { betweenStopsWords } from '../../../i18n/catalogs/between-stops.js';
import type { Language } from '../../../i18n/languages.js';
import { localizeText } from '../../../i18n/localized-text.js';
import type { Headline } from '../../../i18n/phrases.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import type { AppState } from '../state/app-state.js';
import { currentStop, nextStop } from './scenario-stops.js';

/**
 * Returns the headline shown while playback approaches a scenario stop. This is the author's `watch` text, or else a
 * line with the stop's name.
 */
export function hintBeforeStop({ watch, name }: StoryStop, language: Language): string {
  if (watch !== undefined) return localizeText(watch, language);
  const words = betweenStopsWords[language];
  return name === undefined ? words.unnamed : words.next(localizeText(name, language));
}

/** Returns the whole headline before a stop. Only a demonstration has a second line there. */
export const hintHeadline = (stop: StoryStop, language: Language): Headline => ({
  title: hintBeforeStop(stop, language),
  ...(stop.watchReason !== undefined && { why: localizeText(stop.watchReason, language) }),
});

/** Returns the next stop while the run plays to it. Returns null if the run's own headline may show. */
export function stopToHintAt(state: AppState): StoryStop | null {
  const stop = state.playing && !currentStop(state)?.explains ? nextStop(state) : null;
  // The run's own headline could give away the answer to a question that was typed over a generated one.
  return stop?.explains !== undefined && stop.title === undefined ? null : stop;
}

/**
 * Returns the last stop if its typed text stays while the run plays on to a generated stop, or else null. The run's own
 * headline would bring back the text that the author has replaced.
 */
export function editedStopToKeep(state: AppState): StoryStop | null {
  const { playing, isAtStop, lastStop } = state;
  if (!playing || isAtStop || lastStop === null || lastStop.place === 'start') return null;
  const { title, why, picture } = lastStop;
  // A page of text would leave no room for the run.
  if (picture?.view === 'text') return null;
  return (title ?? why) !== undefined && nextStop(state)?.explains ? lastStop : null;
}

export const typedTextOfStop = ({ title, why }: StoryStop, language: Language): Headline => ({
  title: localizeText(title ?? betweenStopsWords[language].unnamed, language),
  why: localizeText(why ?? '', language),
});
