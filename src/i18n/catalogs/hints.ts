import { enHints, type HintWords } from '../en/hints.js';
import type { Language } from '../languages.js';
import { zhHints } from '../zh/hints.js';

/** Loaded with the announcements. */
export const hintWords: Readonly<Record<Language, HintWords>> = { en: enHints, zh: zhHints };
