import { enCapabilities, type CapabilityWords } from '../en/capabilities.js';
import type { Language } from '../languages.js';
import { zhCapabilities } from '../zh/capabilities.js';

/** Loaded with the setup of a run. */
export const capabilityWords: Readonly<Record<Language, CapabilityWords>> = {
  en: enCapabilities,
  zh: zhCapabilities,
};
