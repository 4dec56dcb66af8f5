import { enCapabilityComparisons } from '../en/capability-comparisons.js';
import type { Language } from '../languages.js';
import type { CapabilityComparisonWords } from '../comparison-descriptions.js';
import { zhCapabilityComparisons } from '../zh/capability-comparisons.js';

/** The text for comparing a run with and without a capability, loaded with that comparison. */
export const capabilityComparisonWords: Readonly<Record<Language, CapabilityComparisonWords>> = {
  en: enCapabilityComparisons,
  zh: zhCapabilityComparisons,
};
