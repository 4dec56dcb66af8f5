import { enUncommitted } from '../en/uncommitted.js';
import type { Language } from '../languages.js';
import type { Texts } from '../texts.js';
import { zhUncommitted } from '../zh/uncommitted.js';

/** Loaded when the user asks about an entry. */
export const uncommittedWords: Readonly<Record<Language, Texts>> = {
  en: enUncommitted,
  zh: zhUncommitted,
};
