import type { Words } from '../../../i18n/en/words.js';
import type { AppState } from '../../store/state/app-state.js';
import { headlineSourceOf } from './headline-source.js';
import { describeDecisions } from './span-headline.js';

/** Returns the sentences that must stay: the decisions of a step, and the notice that nothing more will change. */
export function essentialTextOf(state: AppState, words: Words): string {
  const { events } = headlineSourceOf(state);
  const decisions = events.kind === 'span' ? describeDecisions(events.span, words) : [];
  return [...decisions, words.headline.quiet.atRest].join(' ');
}
