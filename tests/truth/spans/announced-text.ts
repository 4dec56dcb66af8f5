import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { describeOtherDecisions } from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import type { AppState } from '../../../src/app/store/state/app-state.js';
import { en } from '../../../src/i18n/en/words.js';

/** Returns what a screen reader says for a step: the headline, and the decisions that only the picture shows. */
export function announcedText(state: AppState): string {
  const { title, why = '' } = currentHeadline(state, en);
  return [title, why, ...describeOtherDecisions(state, en)].join(' ');
}
