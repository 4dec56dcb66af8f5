import { enSlips } from '../en/slips.js';
import type { Language } from '../languages.js';
import { zhSlips } from '../zh/slips.js';

/** Loaded when a line of Figure 2 is edited. */
export const slipWords: Readonly<Record<Language, typeof enSlips>> = { en: enSlips, zh: zhSlips };
