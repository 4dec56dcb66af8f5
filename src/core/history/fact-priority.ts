import type { Fact } from '../simulation/facts.js';
import { factTrait } from './fact-traits.js';

/**
 * Facts that every heartbeat causes. Most events have no others, and nothing is recorded for them, because no term,
 * role, log or commit has changed.
 */
export function isRoutineFact(fact: Fact): boolean {
  return factTrait(fact, 'priority') === null;
}

/** The importance of a fact for a viewer; 0 if it changes nothing or follows from another fact of the event. */
export function factPriority(fact: Fact): number {
  return factTrait(fact, 'priority') ?? 0;
}

/** Null if no fact of the event is worth mentioning. */
export function mostImportantFact(facts: readonly Fact[]): Fact | null {
  let best: Fact | null = null;
  for (const fact of facts) {
    if (factPriority(fact) > (best === null ? 0 : factPriority(best))) best = fact;
  }
  return best;
}
