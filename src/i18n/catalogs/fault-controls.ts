import { enFaultControls, type FaultWords } from '../en/fault-controls.js';
import type { Language } from '../languages.js';
import { zhFaultControls } from '../zh/fault-controls.js';

/** Loaded with the panels for faults. */
export const faultWords: Readonly<Record<Language, FaultWords>> = {
  en: enFaultControls,
  zh: zhFaultControls,
};
