import { representativeFact } from '../../core/history/fact-priority.js';
import type { Fact } from '../../core/simulation/facts.js';

/** Maps a kind of fact to the decisions that replace it as the main fact when they occur in the same event. */
const DECISIONS_BY_KIND: Partial<Record<Fact['kind'], readonly Fact['kind'][]>> = {
  'term-adopted': ['vote-granted', 'vote-refused', 'entries-deleted'],
  'client-answered': ['entries-deleted', 'commit-learned'],
};

/** Returns the fact of an event that the headline explains and the diagrams highlight. */
export function mainFactOf(facts: readonly Fact[]): Fact | undefined {
  const fact = representativeFact(facts);
  if (fact === undefined) return undefined;
  // Describe the first message from a new leader like any other heartbeat.
  const isFirstContact = fact.kind === 'leader-recognised' && fact.rule === 'followers-1';
  const decisions = isFirstContact ? ['append-accepted'] : DECISIONS_BY_KIND[fact.kind];
  return facts.find(({ kind }) => decisions?.includes(kind)) ?? fact;
}
