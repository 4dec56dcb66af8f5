import { enNodeKnowledge, type NodeKnowledgeWords } from '../en/node-knowledge.js';
import type { Language } from '../languages.js';
import { zhNodeKnowledge } from '../zh/node-knowledge.js';

/** The text about what one node knows, loaded when the user opens that view. */
export const nodeKnowledgeWords: Readonly<Record<Language, NodeKnowledgeWords>> = {
  en: enNodeKnowledge,
  zh: zhNodeKnowledge,
};
