import { enSetupComparison, type SetupComparisonWords } from '../en/setup-comparison.js';
import type { Language } from '../languages.js';
import { zhSetupComparison } from '../zh/setup-comparison.js';

/** The text for comparing the user's run under two setups, loaded with that comparison. */
export const setupComparisonWords: Readonly<Record<Language, SetupComparisonWords>> = {
  en: enSetupComparison,
  zh: zhSetupComparison,
};
