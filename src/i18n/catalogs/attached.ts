import { enAttached, type AttachedWords } from '../en/attached.js';
import type { Language } from '../languages.js';
import { zhAttached } from '../zh/attached.js';

/** Loaded with the connection to real nodes. */
export const attachedWords: Readonly<Record<Language, AttachedWords>> = {
  en: enAttached,
  zh: zhAttached,
};
