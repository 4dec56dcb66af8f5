import { enNodeKnowledge, type NodeKnowledgeWords } from '../en/node-knowledge.js';
import type { Language } from '../languages.js';
import { zhNodeKnowledge } from '../zh/node-knowledge.js';

/** Loaded when the user looks at one node's knowledge. */
export const nodeKnowledgeWords: Readonly<Record<Language, NodeKnowledgeWords>> = {
  en: enNodeKnowledge,
  zh: zhNodeKnowledge,
};
