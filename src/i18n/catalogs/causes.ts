import { enCauses, type CausesWords } from '../en/causes.js';
import type { Language } from '../languages.js';
import { zhCauses } from '../zh/causes.js';

/** The text that explains causes, loaded with that feature. */
export const causesWords: Readonly<Record<Language, CausesWords>> = { en: enCauses, zh: zhCauses };
