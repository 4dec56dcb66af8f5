import { enDifferences } from '../en/differences.js';
import type { Language } from '../languages.js';
import type { DifferenceWords } from '../stories.js';
import { zhDifferences } from '../zh/differences.js';

/** Loaded with the comparison of a run without and with a capability. */
export const differenceWords: Readonly<Record<Language, DifferenceWords>> = {
  en: enDifferences,
  zh: zhDifferences,
};
