import { enPresenting, type PresentingWords } from '../en/presenting.js';
import type { Language } from '../languages.js';
import { zhPresenting } from '../zh/presenting.js';

/** Loaded with presenter mode. */
export const presentingWords: Readonly<Record<Language, PresentingWords>> = {
  en: enPresenting,
  zh: zhPresenting,
};
