import { enNodeKnowledge, type NodeKnowledgeWords } from '../en/sight.js';
import type { Language } from '../languages.js';
import { zhNodeKnowledge } from '../zh/sight.js';

/** Loaded when the user looks at one node's knowledge. */
export const nodeKnowledgeWords: Readonly<Record<Language, NodeKnowledgeWords>> = {
  en: enNodeKnowledge,
  zh: zhNodeKnowledge,
};
