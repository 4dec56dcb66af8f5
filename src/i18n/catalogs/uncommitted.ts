import { enUncommittedEntry } from '../en/uncommitted.js';
import type { Language } from '../languages.js';
import type { TextTable } from '../texts.js';
import { zhUncommittedEntry } from '../zh/uncommitted.js';

/** Loaded when the user asks about an entry. */
export const uncommittedEntryWords: Readonly<Record<Language, TextTable>> = {
  en: enUncommittedEntry,
  zh: zhUncommittedEntry,
};
