import { enLogSheet, type LogSheetWords } from '../en/log-sheet.js';
import type { Language } from '../languages.js';
import { zhLogSheet } from '../zh/log-sheet.js';

/** Loaded with the sheet "Ask about any logs". */
export const logSheetWords: Readonly<Record<Language, LogSheetWords>> = {
  en: enLogSheet,
  zh: zhLogSheet,
};
