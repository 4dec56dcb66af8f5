import type { Moment, Told } from '../../../core/history/moment.js';
import { weightOf } from '../../../core/history/fact-priority.js';
import { does } from '../../../core/history/fact-traits.js';
import type { Fact } from '../../../core/simulation/facts.js';

/** Minimum priority of an event that gets a headline while the run plays. */
const WORTH_TELLING = 2;
/** An event gets no caption once it is older than both of these limits. */
const [RECENT, LEAST] = [3000, 150];

/** A change of the network is the cause of whatever follows, so its caption comes before most others. */
const NETWORK = 10;

export const urgencyOf = (fact: Fact): number =>
  does(fact, 'sets cuts') ? NETWORK : weightOf(fact);

/** True if the fact's node has changed its role or term since. */
function isOutdated({ world, timeline }: Moment, { fact, at }: Told): boolean {
  const lane = world.servers.findIndex(({ id }) => 'node' in fact && id === fact.node);
  return (timeline.lanes[lane]?.last()?.from ?? 0) > at;
}

/** True if the fact is not outdated, and nothing as important has followed. */
export function stillHolds(moment: Moment, fact: Fact): boolean {
  for (let i = moment.feed.length; i > 0; i--) {
    const told = moment.feed.at(i);
    if (told.fact === fact) return !isOutdated(moment, told);
    if (urgencyOf(told.fact) >= urgencyOf(fact)) break;
  }
  return false;
}

/** The facts of the most important recent event after `afterEvent`. In a tie, the newest wins. */
export function freshIn(moment: Moment, speed = 0, told = 0): readonly Fact[] {
  const { feed, world } = moment;
  const since = world.time - Math.max(LEAST, RECENT * speed);
  const recent: { readonly event: number; readonly fact: Fact }[] = [];
  let best = { event: 0, weight: WORTH_TELLING - 1 };
  for (let i = feed.length; i > 0; i--) {
    const { event, at, fact } = feed.at(i);
    if (event <= told || at < since) break;
    recent.unshift({ event, fact });
    const weight = urgencyOf(fact);
    if (weight > best.weight && !isOutdated(moment, feed.at(i))) best = { event, weight };
  }
  return recent.filter(({ event }) => event === best.event).map(({ fact }) => fact);
}
