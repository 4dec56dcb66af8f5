import type { Words } from '../../../i18n/en/words.js';
import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../teaching/scenarios/lesson-steps.js';
import { currentStop } from '../../store/playback/scenario-stops.js';
import { lessonToolOf, type AppState } from '../../store/state/app-state.js';
import { currentHeadline } from '../headline/current-headline.js';
import { chooseHeadlineKind } from '../headline/headline-kind.js';

/**
 * Returns the text that the picture illustrates: a lesson's step, a scenario's stop, or the run's headline. An author's
 * text is in its first language, so that the picture is the same in all languages.
 */
export function shownTextOf(state: AppState, words: Words): string {
  const texts = authorsTextsOf(state) ?? headlineTextsOf(state, words);
  return texts.map((text = '') => textInFirstLanguage(text)).join(' ');
}

function authorsTextsOf(state: AppState): readonly (LocalizedText | undefined)[] | null {
  const kind = chooseHeadlineKind(state);
  if (kind === 'lesson') return lessonToolOf(state.tool)?.shownTexts(state) ?? [];
  const stop = currentStop(state);
  return kind === 'stop' && stop?.title !== undefined ? [stop.title, stop.why] : null;
}

function headlineTextsOf(state: AppState, words: Words): readonly (string | undefined)[] {
  // The headline omits commands that the cells do not show, but the subject decides which commands they show.
  const named = state.cellsShowCommands ? state : { ...state, cellsShowCommands: true };
  const { title, why } = currentHeadline(named, words);
  return [title, why];
}
