import type { Moment } from '../../core/history/moment.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import type { Fact } from '../../core/simulation/facts.js';
import { binarySearch } from '../../core/util/binary-search.js';

/** A world with the facts of its run. Facts of later events are ignored. */
export type WorldWithFacts = Pick<Moment, 'world' | 'feed'>;

/** The maximum number of facts searched, which keeps the cost of a headline independent of the length of the run. */
const MAX_FACTS_SEARCHED = 2000;

/** Yields the current cluster's facts from events after `afterEvent`, newest first. */
export function* recentFacts(
  { world, feed }: WorldWithFacts,
  afterEvent = 0,
): Generator<TimedFact> {
  for (let i = feed.length; i > Math.max(0, feed.length - MAX_FACTS_SEARCHED); i--) {
    const timed = feed.at(i);
    if (timed.event <= afterEvent) return;
    if (timed.event <= world.events) yield timed;
    if (timed.fact.kind === 'cluster-begun') return;
  }
}

/** Returns the position of the first fact after an event, or the position after the end if there is none. */
export const positionAfterEvent = (feed: Moment['feed'], event: number): number =>
  binarySearch(1, feed.length + 1, (i) => feed.at(i).event > event);

/** Leaves out the facts after an event, so that a search backwards starts at that event. */
export const withFactsUpTo = ({ world, feed }: WorldWithFacts, event: number): WorldWithFacts => ({
  world,
  feed: feed.truncate(positionAfterEvent(feed, event) - 1),
});

export function findLastFact(
  run: WorldWithFacts,
  matches: (fact: Fact, timed: TimedFact) => boolean,
): TimedFact | null {
  for (const timed of recentFacts(run)) if (matches(timed.fact, timed)) return timed;
  return null;
}

/** True for a command that cannot be carried out, such as timing out a crashed server. A request without a leader is none. */
export const isImpossibleAction = ({ fact, refusedRequest }: TimedFact): boolean =>
  fact.kind === 'command-refused' && refusedRequest === undefined;

/** An automatic request that finds no leader counts too, although it is no action. */
export const isAtImpossibleAction = (run: WorldWithFacts): boolean =>
  run.world.event.kind === 'command' &&
  [...recentFacts(run, run.world.events - 1)].some(isImpossibleAction);
