import { enCapabilityComparisons } from '../en/differences.js';
import type { Language } from '../languages.js';
import type { CapabilityComparisonWords } from '../stories.js';
import { zhCapabilityComparisons } from '../zh/differences.js';

/** Loaded with the comparison of a run without and with a capability. */
export const capabilityComparisonWords: Readonly<Record<Language, CapabilityComparisonWords>> = {
  en: enCapabilityComparisons,
  zh: zhCapabilityComparisons,
};
