import { enUncommittedEntry } from '../en/uncommitted-entry.js';
import type { Language } from '../languages.js';
import type { PhraseTemplates } from '../phrases.js';
import { zhUncommittedEntry } from '../zh/uncommitted-entry.js';

/** Loaded when the user asks about an entry. */
export const uncommittedEntryWords: Readonly<Record<Language, PhraseTemplates>> = {
  en: enUncommittedEntry,
  zh: zhUncommittedEntry,
};
