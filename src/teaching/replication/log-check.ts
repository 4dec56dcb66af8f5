import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { isInFlight } from '../../core/simulation/exchange.js';
import { findLeader, findServer, type World } from '../../core/simulation/world.js';
import type { Highlight, LogEnd } from '../annotations/annotation-types.js';
import { hasEntry } from '../annotations/election-annotations.js';
import { highlightOfServers } from '../annotations/highlight-servers.js';
import type { MessageRoute } from '../scenarios/picture-needs.js';
import { repairTrailOf } from './repair-trail.js';

/** A leader's question whether a follower has the entry with an index and a term. */
export interface LogCheck extends LogEnd {
  readonly leader: NodeId;
  readonly follower: NodeId;
  /** The follower's answer. Before it has answered, this is true if it has the entry, and otherwise null. */
  readonly passes: boolean | null;
  /** The indexes at which the follower has said no earlier in the same repair. */
  readonly refused: readonly number[];
}

/**
 * Finds the check in the leader's latest request to a running follower, while the request or its reply is in flight.
 * If one of the `routes` leads from the leader to a follower, only that follower counts.
 */
export function findLogCheck(
  moment: Moment,
  routes: readonly MessageRoute[] = [],
): LogCheck | null {
  const { world } = moment;
  const leader = findLeader(world)?.id;
  const named = routes.find(({ from }) => from === leader)?.to;
  const exchange = world.exchanges.findLast(
    (one) =>
      one.path === '/append_entries' &&
      one.from === leader &&
      one.to === (named ?? one.to) &&
      findServer(world, one.to)?.status === 'up' &&
      isInFlight(one),
  );
  if (exchange?.path !== '/append_entries' || exchange.request.prevLogIndex < 1) return null;
  const { from, to: follower, request, reply } = exchange;
  const { prevLogIndex: index, prevLogTerm: term } = request;
  const matches = hasEntry(world, follower, { index, term });
  const checked = reply === null ? repairTrailOf(moment, exchange).map((next) => next - 1) : [];
  return {
    leader: from,
    follower,
    index,
    term,
    passes: reply?.body?.success ?? (matches || null),
    refused: checked.filter((one) => one > index),
  };
}

/** Builds a highlight that frames the compared entries, and marks each with its result. */
export function highlightOfLogCheck(
  { leader, follower: node, index, passes, refused }: LogCheck,
  world: World,
): Highlight {
  const empty = highlightOfServers(world, []);
  const annotations = [
    ...refused.map((column) => ({ column, other: null, passes: false })),
    { column: index, other: { node: leader, column: index }, passes },
  ].map((comparison) => ({ kind: 'compare', node, ...comparison }) as const);
  return { ...empty, events: [{ ...empty.latest, annotations }] };
}
