import { enInspector, type InspectorWords } from '../en/inspector.js';
import type { Language } from '../languages.js';
import { zhInspector } from '../zh/inspector.js';

/** Loaded with the details of a node. */
export const inspectorWords: Readonly<Record<Language, InspectorWords>> = {
  en: enInspector,
  zh: zhInspector,
};
