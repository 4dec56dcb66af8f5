import { enBeyond } from './capabilities/all.js';
import { enFacts } from './facts.js';
import { enSituations } from './situations.js';

/** The texts about facts, situations and violations. */
export const enCaptions = {
  grammar: enFacts.grammar,
  texts: { ...enFacts.texts, ...enSituations.texts, ...enBeyond.texts },
};
