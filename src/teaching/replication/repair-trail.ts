import type { Moment } from '../../core/history/moment.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import { findServer } from '../../core/simulation/world.js';

/** The most facts that are searched for one step of a repair, so that a long run without repairs costs little. */
const MAX_FACTS_BETWEEN_STEPS = 500;

/**
 * Lists the values that the sender's nextIndex for the receiver has had in the repair to which a request belongs, from
 * the first guess on. The list is empty if there is no such repair, or if the sender no longer leads that term.
 */
export function repairTrailOf(
  { world, feed }: Pick<Moment, 'world' | 'feed'>,
  { from, to, request }: Exchange,
): readonly number[] {
  const leader = findServer(world, from)?.node;
  const isOfRepair = 'entries' in request || 'lastIncludedIndex' in request;
  if (!isOfRepair || leader?.leadership == null || leader.currentTerm !== request.term) return [];
  // The search is either still open, or it ended with this request.
  const ends = [leader.leadership.nextIndex[to], 'entries' in request && request.prevLogIndex + 1];
  const backwards: number[] = [];
  for (let i = feed.length, gap = 0; i > 0 && gap < MAX_FACTS_BETWEEN_STEPS; i--, gap++) {
    const { fact } = feed.at(i);
    if (fact.kind === 'cluster-begun' || (fact.kind === 'became-leader' && fact.node === from))
      break;
    if (fact.kind !== 'next-index-lowered' || fact.node !== from || fact.follower !== to) continue;
    if (backwards.length === 0 && ends.includes(fact.nextIndex)) backwards.push(fact.nextIndex);
    if (backwards.at(-1) !== fact.nextIndex) break;
    backwards.push(fact.before);
    gap = 0;
  }
  return backwards.toReversed();
}
