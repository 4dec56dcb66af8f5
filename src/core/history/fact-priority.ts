import type { Fact } from '../simulation/facts.js';
import { traitOf } from './fact-traits.js';

/**
 * Facts that every heartbeat causes. Most events have no others, and nothing is recorded for them, because no term,
 * role, log or commit has changed.
 */
export function isRoutine(fact: Fact): boolean {
  return traitOf(fact, 'priority') === null;
}

/** The importance of a fact for a viewer; 0 if it changes nothing or follows from another fact of the event. */
export function weightOf(fact: Fact): number {
  return traitOf(fact, 'priority') ?? 0;
}

/** Null if no fact of the event is worth mentioning. */
export function headlineOf(facts: readonly Fact[]): Fact | null {
  let best: Fact | null = null;
  for (const fact of facts) {
    const priority = weightOf(fact);
    if (priority > 0 && priority > (best === null ? 0 : weightOf(best))) best = fact;
  }
  return best;
}
