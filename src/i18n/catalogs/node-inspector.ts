import { enNodeInspector, type NodeInspectorWords } from '../en/node-inspector.js';
import type { Language } from '../languages.js';
import { zhNodeInspector } from '../zh/node-inspector.js';

/** The text of the node inspector, loaded with it. */
export const nodeInspectorWords: Readonly<Record<Language, NodeInspectorWords>> = {
  en: enNodeInspector,
  zh: zhNodeInspector,
};
