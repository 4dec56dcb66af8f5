import type { Words } from '../../../i18n/en/words.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import type { AppState } from '../../store/app-state.js';
import { visibleVerdicts } from '../../store/playback/visible-verdicts.js';
import { headlineEventOf } from './current-headline.js';

/** The verdict on a paused headline's event, with the compared values, for those who do not see the logs. Empty if there is none. */
export function describeVerdict(state: AppState, words: Words): string {
  if (state.playing) return '';
  const events = headlineEventOf(state)?.events;
  const verdict = visibleVerdicts(state).find(({ event }) => event.after.events === events);
  // The headline of a violation already names both of its halves.
  if (verdict === undefined || verdict.tone === 'violation') return '';
  const phrases = [verdict.phrase, verdict.compared ?? []].flat();
  return words.headline.verdict(phrases.map((item) => formatPhrase(words.verdicts, item)));
}
