import { enCapabilityComparisons } from '../en/capability-comparisons.js';
import type { Language } from '../languages.js';
import type { CapabilityComparisonWords } from '../comparison-descriptions.js';
import { zhCapabilityComparisons } from '../zh/capability-comparisons.js';

/** Loaded with the comparison of a run without and with a capability. */
export const capabilityComparisonWords: Readonly<Record<Language, CapabilityComparisonWords>> = {
  en: enCapabilityComparisons,
  zh: zhCapabilityComparisons,
};
