/* Finds the AppendEntries requests that still carry entries which their sender has replaced with a snapshot. */
import { termAt, type NodeId, type RaftNode } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import type { AppendExchange } from '../../core/simulation/exchange.js';
import { findLeader, type World } from '../../core/simulation/world.js';

/** Requests in flight that would let crashed servers catch up without the leader's snapshot. */
export interface SnapshotBypass {
  readonly leader: NodeId;
  readonly receivers: readonly NodeId[];
  readonly requests: readonly AppendExchange[];
}

/** Returns whether an entry is in a node's log or covered by its snapshot. */
export const hasEntryOrSnapshot = ({ log }: RaftNode, index: number, term: number): boolean =>
  index <= log.start || (log.has(index) && termAt(log, index) === term);

/** Returns the unanswered requests that fit a server's log, and would extend it at least to `index`. */
export const requestsReaching = (
  { exchanges }: World,
  { id, node }: RaftServer,
  index: number,
): readonly AppendExchange[] =>
  exchanges
    .filter((exchange): exchange is AppendExchange => exchange.path === '/append_entries')
    .filter(
      ({ to, reply, lost, request: { prevLogIndex, prevLogTerm, entries } }) =>
        to === id &&
        reply === null &&
        lost === null &&
        hasEntryOrSnapshot(node, prevLogIndex, prevLogTerm) &&
        prevLogIndex + entries.length >= index,
    );

/** Returns the requests that bypass the leader's snapshot, or null. It is null unless the last event was the command to take a snapshot. */
export function findSnapshotBypass(world: World): SnapshotBypass | null {
  if (!world.event.facts.some(({ kind }) => kind === 'compact-by-hand')) return null;
  const leader = findLeader(world);
  if (leader?.node.log.snapshot == null) return null;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = leader.node.log.snapshot;
  const requests = world.servers
    .filter(({ status, node }) => status === 'down' && !hasEntryOrSnapshot(node, index, term))
    .flatMap((server) =>
      requestsReaching(world, server, index).filter(
        ({ from, phase, request }) =>
          from === leader.id && phase === 'request' && request.term >= server.node.currentTerm,
      ),
    );
  const receivers = [...new Set(requests.map(({ to }) => to))];
  return requests.length === 0 ? null : { leader: leader.id, receivers, requests };
}
