import type { Words } from '../../../i18n/en/words.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import type { AppState } from '../../store/app-state.js';
import { visibleVerdicts } from '../../store/playback/visible-verdicts.js';
import { headlineEventOf } from './current-headline.js';

/**
 * Describes the verdict on a paused headline's event, with the compared values, for users who cannot see the logs.
 * Returns an empty string if there is no verdict.
 */
export function describeVerdict(state: AppState, words: Words): string {
  if (state.playing) return '';
  const events = headlineEventOf(state)?.events;
  const verdict = visibleVerdicts(state).find(({ event }) => event.after.events === events);
  // The headline of a safety violation already names both of the things that conflict.
  if (verdict === undefined || verdict.tone === 'violation') return '';
  const phrases = [verdict.phrase, verdict.compared ?? []].flat();
  return words.headline.verdict(phrases.map((item) => formatPhrase(words.verdicts, item)));
}
