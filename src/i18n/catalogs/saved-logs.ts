import { enSavedLogs, type SavedLogsWords } from '../en/saved-logs.js';
import type { Language } from '../languages.js';
import { zhSavedLogs } from '../zh/saved-logs.js';

export const savedLogsWords: Readonly<Record<Language, SavedLogsWords>> = {
  en: enSavedLogs,
  zh: zhSavedLogs,
};
