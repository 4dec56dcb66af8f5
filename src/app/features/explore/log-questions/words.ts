import { logAnswerWords } from '../../../../i18n/catalogs/log-answers.js';
import { logSheetWords } from '../../../../i18n/catalogs/log-sheet.js';
import type { LogSheetWords } from '../../../../i18n/en/log-sheet.js';
import { formatPhrases, type Phrase } from '../../../../i18n/phrases.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';

export function useLogSheetWords(): LogSheetWords {
  return useLocalizedCatalog(logSheetWords);
}

/** Formats phrases of `describe/log-answers.ts` in the page's language. */
export function useLogAnswerFormatter(): (...phrases: readonly Phrase[]) => string {
  const templates = useLocalizedCatalog(logAnswerWords);
  return (...phrases) => formatPhrases(templates, phrases);
}
