import type { Moment } from '../../../core/history/moment.js';
import { factPriority } from '../../../core/history/fact-priority.js';
import { factTrait, hasFactPurpose } from '../../../core/history/fact-traits.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { World } from '../../../core/simulation/world.js';
import { classifySituation } from '../../../teaching/explain/classify-cluster-situation.js';
import { isConnectedToMajority } from '../../../teaching/explain/reachable-nodes.js';

/** Minimum priority of an event, other than a fault, that gets a caption while the run plays. */
const MIN_CAPTION_PRIORITY = 7;
/** A change of the network is the cause of whatever follows, so its caption comes before most others. */
const NETWORK_CHANGE_PRIORITY = 10;

/** The changes of a server that can make a sentence about it false. Its role and term are on the timeline. */
const VISIBLE_CHANGES = [
  'sets log',
  'sets commitIndex',
  'sets snapshot',
  'sets configuration',
  'sets currentTerm',
  'sets status',
] as const;

/** 0 if a fact gets no caption while the run plays. */
export function captionPriorityOf(fact: Fact, world: World): number {
  if (hasFactPurpose(fact, 'sets cuts')) return NETWORK_CHANGE_PRIORITY;
  if (isCoveredBySituation(fact, world)) return 0;
  const priority = factPriority(fact);
  return priority >= MIN_CAPTION_PRIORITY || factTrait(fact, 'topic') === 'faults' ? priority : 0;
}

/** True for a failure that repeats as long as its cause lasts. The situation names that cause. */
function isCoveredBySituation(fact: Fact, world: World): boolean {
  if (fact.kind === 'election-started' || fact.kind === 'pre-vote-started')
    return !isConnectedToMajority(world, fact.node);
  return fact.kind === 'commit-withheld' || hasFactPurpose(fact, 'passes');
}

const nodeOf = (fact: Fact) => ('node' in fact ? fact.node : null);

/** True if a fact's server has not changed since, and nothing as important has followed. */
export function isFactStillCurrent({ world, feed, timeline }: Moment, fact: Fact): boolean {
  // A split vote is not an event, but says more than the events that led to it.
  const canSplitVote = fact.kind === 'election-started' || fact.kind === 'vote-refused';
  if (canSplitVote && classifySituation(world).kind === 'split') return false;
  let position = feed.length;
  while (position > 0 && feed.at(position).fact !== fact) position--;
  if (position === 0) return false;
  const { event, at } = feed.at(position);
  const node = nodeOf(fact);
  const lane = timeline.lanes[world.servers.findIndex(({ id }) => id === node)];
  if ((lane?.last()?.from ?? 0) > at) return false;
  const priority = Math.max(1, captionPriorityOf(fact, world));
  const replaces = (later: Fact) =>
    captionPriorityOf(later, world) >= priority ||
    (nodeOf(later) === node && VISIBLE_CHANGES.some((change) => hasFactPurpose(later, change)));
  return !feed.slice(position + 1).some((later) => later.event > event && replaces(later.fact));
}

/** An event with its noteworthy facts. */
export interface RecentEvent {
  readonly event: number;
  readonly facts: readonly Fact[];
}

/** The events after the one with this number and from a time in ms on, the newest first. */
export function eventsSince(
  { feed }: Moment,
  afterEvent: number,
  time = 0,
): readonly RecentEvent[] {
  const factsByEvent = new Map<number, readonly Fact[]>();
  for (let i = feed.length; i > 0; i--) {
    const { event, at, fact } = feed.at(i);
    if (event <= afterEvent || at < time) break;
    factsByEvent.set(event, [fact, ...(factsByEvent.get(event) ?? [])]);
  }
  return Array.from(factsByEvent, ([event, facts]) => ({ event, facts }));
}
