import { enClickedEntry } from '../en/clicked-entry.js';
import type { Language } from '../languages.js';
import type { PhraseTemplates } from '../phrases.js';
import { zhClickedEntry } from '../zh/clicked-entry.js';

/** The text about a clicked log entry, loaded when the user asks about one. */
export const clickedEntryWords: Readonly<Record<Language, PhraseTemplates>> = {
  en: enClickedEntry,
  zh: zhClickedEntry,
};
