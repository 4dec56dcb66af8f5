/* Finds the search for a matching entry, which a page has to tell because it leaves out its steps. */
import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { repairTrailOf } from '../replication/repair-trail.js';

/** A leader has lowered a follower's nextIndex from `from` to `to`. */
export interface TrailNote {
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly from: number;
  readonly to: number;
}

/** Returns a note if a follower stores entries at the end of the leader's search for a matching entry. */
export function trailNoteOf(fact: Fact, moment: Moment): TrailNote | null {
  if (fact.kind !== 'append-accepted' || fact.stored === 0) return null;
  const { leader, node: follower, prevLogIndex } = fact;
  const exchange = moment.world.exchanges.find(
    ({ from, to, request }) =>
      from === leader &&
      to === follower &&
      'entries' in request &&
      request.prevLogIndex === prevLogIndex,
  );
  const trail = exchange === undefined ? [] : repairTrailOf(moment, exchange);
  const [from = 0, to] = [trail[0], prevLogIndex + 1];
  return from > to && trail.at(-1) === to ? { leader, follower, from, to } : null;
}
