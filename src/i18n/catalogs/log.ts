import { enLog, type LogWords } from '../en/log.js';
import type { Language } from '../languages.js';
import { zhLog } from '../zh/log.js';

/** Loaded with the table of votes, and with the logs of a cluster that has capabilities. */
export const logWords: Readonly<Record<Language, LogWords>> = { en: enLog, zh: zhLog };
