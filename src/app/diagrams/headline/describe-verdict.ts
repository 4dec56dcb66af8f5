import type { Words } from '../../../i18n/en/words.js';
import { formatVerdict } from '../../../i18n/format-verdict.js';
import type { AppState } from '../../store/state/app-state.js';
import { visibleVerdicts } from '../../store/playback/visible-verdicts.js';
import { worldAfterHeadlineEvent } from './current-headline.js';
import { showsFinding } from './headline-source.js';

/**
 * Describes a server's decision in the event at which the run is paused, with the values that the server compared. The
 * text is for users who cannot see the logs. Returns an empty string if the logs show no such decision.
 */
export function describeVerdict(state: AppState, words: Words): string {
  if (state.playing || showsFinding(state)) return '';
  const events = worldAfterHeadlineEvent(state)?.events;
  const verdict = visibleVerdicts(state).find(({ event }) => event.after.events === events);
  // Skip safety violations, because their headline already names the two things that conflict.
  if (verdict === undefined || verdict.tone === 'violation') return '';
  const phrases = [verdict.phrase, verdict.compared ?? []].flat();
  return words.headline.verdict(phrases.map((item) => formatVerdict(words.verdicts, item)));
}
