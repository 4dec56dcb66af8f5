import { logAnswerWords } from '../../../i18n/catalogs/log-answers.js';
import { logSheetWords } from '../../../i18n/catalogs/log-sheet.js';
import type { LogSheetWords } from '../../../i18n/en/log-sheet.js';
import { formatPhrases, type Phrase } from '../../../i18n/phrases.js';
import { useCatalogWords } from '../../ui/app-context.js';

export function useLogSheetWords(): LogSheetWords {
  return useCatalogWords(logSheetWords);
}

/** Formats phrases of `describe/log-answers.ts` in the page's language. */
export function useLogSentences(): (...phrases: readonly Phrase[]) => string {
  const templates = useCatalogWords(logAnswerWords);
  return (...phrases) => formatPhrases(templates, phrases);
}
