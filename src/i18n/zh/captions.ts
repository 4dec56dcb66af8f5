import { zhBeyond } from './capabilities/all.js';
import { zhFacts } from './facts.js';
import { zhSituations } from './situations.js';

/** The texts about facts, situations and violations. */
export const zhCaptions = {
  grammar: zhFacts.grammar,
  texts: { ...zhFacts.texts, ...zhSituations.texts, ...zhBeyond.texts },
};
