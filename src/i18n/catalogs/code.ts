import { enCode, type CodeWords } from '../en/code.js';
import type { Language } from '../languages.js';
import { zhCode } from '../zh/code.js';

/** Loaded with the pseudocode. */
export const codeWords: Readonly<Record<Language, CodeWords>> = { en: enCode, zh: zhCode };
