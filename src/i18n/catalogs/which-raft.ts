import { enCapabilities, type CapabilityWords } from '../en/which-raft.js';
import type { Language } from '../languages.js';
import { zhCapabilities } from '../zh/which-raft.js';

/** Loaded with the setup of a run. */
export const capabilityWords: Readonly<Record<Language, CapabilityWords>> = {
  en: enCapabilities,
  zh: zhCapabilities,
};
