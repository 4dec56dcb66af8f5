import { enGoTo, type GoToWords } from '../en/go-to.js';
import type { Language } from '../languages.js';
import { zhGoTo } from '../zh/go-to.js';

/** Loaded with the controls that jump through a run. */
export const goToWords: Readonly<Record<Language, GoToWords>> = { en: enGoTo, zh: zhGoTo };
