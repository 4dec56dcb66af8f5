import { enShare, type ShareWords } from '../en/share.js';
import type { Language } from '../languages.js';
import { zhShare } from '../zh/share.js';

/** Loaded with the share sheet. */
export const shareWords: Readonly<Record<Language, ShareWords>> = { en: enShare, zh: zhShare };
