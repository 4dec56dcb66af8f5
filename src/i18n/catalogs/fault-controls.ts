import { enFaultControls, type FaultWords } from '../en/fault-controls.js';
import type { Language } from '../languages.js';
import { zhFaultControls } from '../zh/fault-controls.js';

/** The text of the fault panels, loaded with them. */
export const faultWords: Readonly<Record<Language, FaultWords>> = {
  en: enFaultControls,
  zh: zhFaultControls,
};
