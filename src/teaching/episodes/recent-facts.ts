import { hasFactPurpose } from '../../core/history/fact-traits.js';
import type { Moment, TimedFact } from '../../core/history/moment.js';
import type { Fact } from '../../core/simulation/facts.js';

/** A world with the facts of its run. Facts of later events are ignored. */
export type WorldWithFacts = Pick<Moment, 'world' | 'feed'>;

/** Keeps the cost of a headline independent of the length of the run. */
const MAX_FACTS_SEARCHED = 2000;

/** The facts of the current cluster, the newest first. `afterEvent` leaves out those up to that event. */
export function* recentFacts(
  { world, feed }: WorldWithFacts,
  afterEvent = 0,
): Generator<TimedFact> {
  for (let i = feed.length; i > Math.max(0, feed.length - MAX_FACTS_SEARCHED); i--) {
    const timed = feed.at(i);
    if (timed.event <= afterEvent || timed.fact.kind === 'cluster-begun') return;
    if (timed.event <= world.events) yield timed;
  }
}

export function findLastFact(
  run: WorldWithFacts,
  matches: (fact: Fact) => boolean,
): TimedFact | null {
  for (const timed of recentFacts(run)) if (matches(timed.fact)) return timed;
  return null;
}

/** True if a fact changes which servers run, or which can reach each other. */
export const isFaultOrRepair = (fact: Fact): boolean =>
  fact.kind === 'fault-used' ||
  fact.kind === 'node-out-of-reach' ||
  (fact.kind === 'node-seen' && fact.how !== 'first') ||
  hasFactPurpose(fact, 'sets cuts') ||
  hasFactPurpose(fact, 'sets status');
