import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { tallyQuorum } from '../../core/raft/quorum.js';
import { findLeader, findServer } from '../../core/simulation/world.js';
import { holdersOf, isEntryCommitted, wasMarkedCommitted } from '../explain/entry-status.js';
import type { AnnotatedEvent } from './annotation-types.js';

/** Annotates all copies of the entry that a scenario stop refers to. Returns null if the server has no such entry. */
export function annotateEntry(moment: Moment, node: NodeId, index: number): AnnotatedEvent | null {
  const { world } = moment;
  const holder = findServer(world, node)?.node;
  if (holder?.log.has(index) !== true) return null;
  const entry = holder.log.at(index);
  const isCommitted = isEntryCommitted(moment, index, entry);
  // Claim that the entry was never marked as committed only if safety holds, because the record is incomplete after a
  // violation.
  const isUnmarked =
    moment.safety.violations.length === 0 && !wasMarkedCommitted(moment, index, entry);
  const counted = holdersOf(world, index, entry);
  const leader = findLeader(world)?.id;
  const leaderWithoutIt = leader === undefined || counted.includes(leader) ? null : leader;
  const tally = tallyQuorum(holder, counted);
  return {
    fact: {
      kind: 'entry-named',
      node,
      index,
      entry,
      isCommitted,
      isUnmarked,
      tally,
      leaderWithoutIt,
    },
    before: world,
    after: world,
    exchange: null,
    highlightedServers: [],
    annotations: [{ kind: 'count', node, column: index, counted, isEnough: isCommitted === true }],
    isBug: false,
    durationMs: 0,
  };
}
