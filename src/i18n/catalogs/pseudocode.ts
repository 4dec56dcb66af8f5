import { enPseudocode, type PseudocodeWords } from '../en/pseudocode.js';
import type { Language } from '../languages.js';
import { zhPseudocode } from '../zh/pseudocode.js';

/** The text of the pseudocode view, loaded with it. */
export const pseudocodeWords: Readonly<Record<Language, PseudocodeWords>> = {
  en: enPseudocode,
  zh: zhPseudocode,
};
