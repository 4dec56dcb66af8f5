import { enCauses, type CausesWords } from '../en/causes.js';
import type { Language } from '../languages.js';
import { zhCauses } from '../zh/causes.js';

/** Loaded with the explanation of causes. */
export const causesWords: Readonly<Record<Language, CausesWords>> = { en: enCauses, zh: zhCauses };
