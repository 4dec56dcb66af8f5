import { enLogSheet, type LogSheetWords } from '../en/log-sheet.js';
import type { Language } from '../languages.js';
import { zhLogSheet } from '../zh/log-sheet.js';

/** The text of "Ask about any logs", loaded with that sheet. */
export const logSheetWords: Readonly<Record<Language, LogSheetWords>> = {
  en: enLogSheet,
  zh: zhLogSheet,
};
