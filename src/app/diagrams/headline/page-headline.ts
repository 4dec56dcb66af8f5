import { loadedWords } from '../../../i18n/languages.js';
import type { HeadlineReader } from '../../store/playback/headline-timer.js';
import { currentHeadline } from './current-headline.js';

/** Returns the run's headline in the state's language, which must have been loaded. Playback waits for this text. */
export const headlineInPageLanguage: HeadlineReader = (state) =>
  currentHeadline(state, loadedWords(state.preferences.language));
