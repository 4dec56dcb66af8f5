import { enCapabilities, type CapabilityWords } from '../en/capabilities.js';
import type { Language } from '../languages.js';
import { zhCapabilities } from '../zh/capabilities.js';

/** The text about capabilities, loaded with Setup. */
export const capabilityWords: Readonly<Record<Language, CapabilityWords>> = {
  en: enCapabilities,
  zh: zhCapabilities,
};
