import { enFold, type FoldWords } from '../en/fold.js';
import type { Language } from '../languages.js';
import { zhFold } from '../zh/fold.js';

/** Loaded with the state machine view. */
export const foldWords: Readonly<Record<Language, FoldWords>> = { en: enFold, zh: zhFold };
