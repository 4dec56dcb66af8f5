import { enCapabilityLabels, type CapabilityLabelWords } from '../en/capability-labels.js';
import type { Language } from '../languages.js';
import { zhCapabilityLabels } from '../zh/capability-labels.js';

/** Loaded with the first cluster that has capabilities. */
export const capabilityLabelWords: Readonly<Record<Language, CapabilityLabelWords>> = {
  en: enCapabilityLabels,
  zh: zhCapabilityLabels,
};
