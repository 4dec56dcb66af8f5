import { enPseudocode, type PseudocodeWords } from '../en/code.js';
import type { Language } from '../languages.js';
import { zhPseudocode } from '../zh/code.js';

/** Loaded with the pseudocode. */
export const pseudocodeWords: Readonly<Record<Language, PseudocodeWords>> = {
  en: enPseudocode,
  zh: zhPseudocode,
};
