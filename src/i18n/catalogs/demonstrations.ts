import { enDemonstrations, type DemonstrationWords } from '../en/demonstrations.js';
import type { Language } from '../languages.js';
import { zhDemonstrations } from '../zh/demonstrations.js';

/** The text of the bugs' demonstrations, loaded with the code that opens them. */
export const demonstrationWords: Readonly<Record<Language, DemonstrationWords>> = {
  en: enDemonstrations,
  zh: zhDemonstrations,
};
