import { enCapabilityLabels, type CapabilityLabelWords } from '../en/capability-labels.js';
import type { Language } from '../languages.js';
import { zhCapabilityLabels } from '../zh/capability-labels.js';

/** The labels for capabilities, loaded with the first cluster that has any. */
export const capabilityLabelWords: Readonly<Record<Language, CapabilityLabelWords>> = {
  en: enCapabilityLabels,
  zh: zhCapabilityLabels,
};
