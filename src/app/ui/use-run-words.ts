import type { Words } from '../../i18n/en/words.js';
import { withoutBrokenRules } from '../../i18n/without-broken-rules.js';
import { useAppState, useWords } from './app-context.js';

/** Returns the page's texts, without the statements of rules that this run has broken. */
export function useWordsWithoutBrokenRules(): Words {
  const lines = useAppState(({ moment }) => moment.deviations.lines);
  return withoutBrokenRules(useWords(), lines);
}
