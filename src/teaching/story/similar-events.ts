/* Decides which events share a stop, because several servers made the same decision in them. */
import { ageOf } from '../../core/history/event-age.js';
import type { Moment } from '../../core/history/moment.js';
import type { Fact } from '../../core/simulation/facts.js';
import { QUICK_REPEAT_MS } from '../episodes/latest-action.js';

/** Returns the values in which the decisions of two servers must agree, so that one sentence can describe both. */
function decisionOf(fact: Fact): readonly (string | number)[] {
  switch (fact.kind) {
    case 'election-started':
      return [fact.kind, fact.term];
    case 'vote-granted':
      return [fact.kind, fact.candidate, fact.term];
    case 'vote-refused':
    case 'pre-vote-refused':
      return [
        fact.kind,
        fact.term,
        fact.reason,
        fact.reason === 'already-voted' ? '' : fact.candidate,
      ];
    case 'append-refused':
      return [
        fact.kind,
        fact.leader,
        fact.reason === 'stale-term' ? fact.reason : fact.prevLogIndex,
      ];
    case 'append-accepted':
      return [fact.kind, fact.leader, fact.from, fact.stored];
    case 'entries-deleted':
      return [fact.kind, fact.from, fact.ownTerm];
    case 'commit-learned':
      return [fact.kind, fact.to];
    case 'timer-reset':
      return [fact.kind];
    default:
      return [];
  }
}

const decisionsAt = ({ world }: Moment): string => world.event.facts.flatMap(decisionOf).join();

/** True if servers make the same decision in two events that are close enough to share a stop. */
export function areSimilarEvents(earlier: Moment, later: Moment): boolean {
  const { time: at, events: event } = earlier.world;
  const decisions = decisionsAt(earlier);
  return (
    decisions !== '' &&
    decisions === decisionsAt(later) &&
    ageOf({ at, event }, later) <= QUICK_REPEAT_MS
  );
}
