import { enRecorded, type RecordedWords } from '../en/recorded.js';
import type { Language } from '../languages.js';
import { zhRecorded } from '../zh/recorded.js';

/** Loaded with recorded runs. */
export const recordedWords: Readonly<Record<Language, RecordedWords>> = {
  en: enRecorded,
  zh: zhRecorded,
};
