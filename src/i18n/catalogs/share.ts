import { enShare, type ShareWords } from '../en/share.js';
import type { Language } from '../languages.js';
import { zhShare } from '../zh/share.js';

/** The text of the Share sheet, loaded with it. */
export const shareWords: Readonly<Record<Language, ShareWords>> = { en: enShare, zh: zhShare };
