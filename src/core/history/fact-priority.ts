import type { Fact } from '../simulation/facts.js';
import { factTrait, hasFactPurpose } from './fact-traits.js';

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

/** True for the fact that a message was delivered by hand, or that a timer was forced. */
export const isTriggerFact = (fact: Fact): boolean => hasFactPurpose(fact, 'triggers');

/**
 * Returns the fact with the highest priority, or null if none is worth mentioning. A trigger does not count, so that an
 * event is explained in the same way whether it came by hand or on time.
 */
export function mostImportantFact(facts: readonly Fact[]): Fact | null {
  let best: Fact | null = null;
  for (const fact of facts) {
    const isBetter = factPriority(fact) > (best === null ? 0 : factPriority(best));
    if (isBetter && !isTriggerFact(fact)) best = fact;
  }
  return best;
}

/** Returns the most important fact, or else the first. A trigger is returned only if it had no effect. */
export const representativeFact = (facts: readonly Fact[]): Fact | undefined =>
  mostImportantFact(facts) ?? facts.find((fact) => !isTriggerFact(fact)) ?? facts[0];
