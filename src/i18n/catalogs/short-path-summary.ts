import { enShortPathSummary, type ShortPathSummaryWords } from '../en/short-path-summary.js';
import type { Language } from '../languages.js';
import { zhShortPathSummary } from '../zh/short-path-summary.js';

/** The last screen of the short path, loaded when a student reaches it. */
export const shortPathSummaryWords: Readonly<Record<Language, ShortPathSummaryWords>> = {
  en: enShortPathSummary,
  zh: zhShortPathSummary,
};
