import { enAttached, type AttachedWords } from '../en/live.js';
import type { Language } from '../languages.js';
import { zhAttached } from '../zh/live.js';

/** Loaded with the connection to real nodes. */
export const attachedWords: Readonly<Record<Language, AttachedWords>> = {
  en: enAttached,
  zh: zhAttached,
};
