import { enFaults, type FaultWords } from '../en/faults.js';
import type { Language } from '../languages.js';
import { zhFaults } from '../zh/faults.js';

/** Loaded with the panels for faults. */
export const faultWords: Readonly<Record<Language, FaultWords>> = { en: enFaults, zh: zhFaults };
