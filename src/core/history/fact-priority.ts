import type { Fact } from '../simulation/facts.js';
import { factTrait } from './fact-traits.js';

/**
 * True for facts that every heartbeat causes. Most events have only such facts and are not recorded, because no term,
 * role, log or commit has changed.
 */
export function isRoutineFact(fact: Fact): boolean {
  return factTrait(fact, 'priority') === null;
}

/** The importance of a fact for a viewer; 0 if it changes nothing or follows from another fact of the event. */
export function factPriority(fact: Fact): number {
  return factTrait(fact, 'priority') ?? 0;
}

/** Returns the fact with the highest priority, or null if none is worth mentioning. */
export function mostImportantFact(facts: readonly Fact[]): Fact | null {
  let best: Fact | null = null;
  for (const fact of facts) {
    if (factPriority(fact) > (best === null ? 0 : factPriority(best))) best = fact;
  }
  return best;
}
