import type { Moment, TimedFact } from '../../../core/history/moment.js';
import { factPriority } from '../../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import type { Fact } from '../../../core/simulation/facts.js';

/** Minimum priority of an event that gets a headline while the run plays. */
const MIN_CAPTION_PRIORITY = 2;
/** An event gets no caption once it is older than both of these limits. */
const [MAX_AGE_REAL_MS, MIN_RECENT_SIMULATED_MS] = [3000, 150];

/** A change of the network is the cause of whatever follows, so its caption comes before most others. */
const NETWORK_CHANGE_PRIORITY = 10;

export const captionPriorityOf = (fact: Fact): number =>
  hasFactPurpose(fact, 'sets cuts') ? NETWORK_CHANGE_PRIORITY : factPriority(fact);

/** True if the fact's node has changed its role or term since. */
function isOutdated({ world, timeline }: Moment, { fact, at }: TimedFact): boolean {
  const lane = world.servers.findIndex(({ id }) => 'node' in fact && id === fact.node);
  return (timeline.lanes[lane]?.last()?.from ?? 0) > at;
}

/** True if the fact is not outdated, and nothing as important has followed. */
export function isFactStillCurrent(moment: Moment, fact: Fact): boolean {
  for (let i = moment.feed.length; i > 0; i--) {
    const item = moment.feed.at(i);
    if (item.fact === fact) return !isOutdated(moment, item);
    if (captionPriorityOf(item.fact) >= captionPriorityOf(fact)) break;
  }
  return false;
}

/** The facts of the most important recent event after `afterEvent`. In a tie, the newest wins. */
export function topRecentFacts(moment: Moment, speed = 0, afterEvent = 0): readonly Fact[] {
  const { feed, world } = moment;
  const since = world.time - Math.max(MIN_RECENT_SIMULATED_MS, MAX_AGE_REAL_MS * speed);
  const recent: { readonly event: number; readonly fact: Fact }[] = [];
  let best = { event: 0, weight: MIN_CAPTION_PRIORITY - 1 };
  for (let i = feed.length; i > 0; i--) {
    const { event, at, fact } = feed.at(i);
    if (event <= afterEvent || at < since) break;
    recent.unshift({ event, fact });
    const priority = captionPriorityOf(fact);
    if (priority > best.weight && !isOutdated(moment, feed.at(i)))
      best = { event, weight: priority };
  }
  return recent.filter(({ event }) => event === best.event).map(({ fact }) => fact);
}
