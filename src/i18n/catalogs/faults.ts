import { enFaultControls, type FaultWords } from '../en/faults.js';
import type { Language } from '../languages.js';
import { zhFaultControls } from '../zh/faults.js';

/** Loaded with the panels for faults. */
export const faultWords: Readonly<Record<Language, FaultWords>> = { en: enFaultControls, zh: zhFaultControls };
