import { enPresenting, type PresentingWords } from '../en/presenting.js';
import type { Language } from '../languages.js';
import { zhPresenting } from '../zh/presenting.js';

/** Text for a lecture, in each language. Fetched with the part that shows it. */
export const presentingWords: Readonly<Record<Language, PresentingWords>> = {
  en: enPresenting,
  zh: zhPresenting,
};
