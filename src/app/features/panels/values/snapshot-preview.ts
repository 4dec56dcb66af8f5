import { followersOf } from '../../../../core/raft/quorum.js';
import type { RaftServer } from '../../../../core/server/raft-server.js';
import { applyUserCommand } from '../../../../core/simulation/apply-command.js';
import { findLeader, type World } from '../../../../core/simulation/world.js';
import {
  hasEntryOrSnapshot,
  requestsReaching,
} from '../../../../teaching/explain/snapshot-bypass.js';

/** Previews a snapshot by running the real command, so the preview cannot differ from the result. */
export function worldAfterSnapshot(world: World, { id, node }: RaftServer, index: number): World {
  if (index <= node.log.start) return world;
  return applyUserCommand(world, { at: world.time, command: { do: 'compact', node: id, index } });
}

/**
 * Returns the index of an entry that a follower can only get through a snapshot, or null. The follower lacks that
 * entry, no message in flight carries it, and the leader has compacted it.
 */
export function indexNeedingSnapshot(server: RaftServer, world: World): number | null {
  const { id, status, node } = server;
  const leader = findLeader(world)?.node;
  if (leader?.log.snapshot == null || !followersOf(leader).includes(id)) return null;
  // Make no claim about other Raft implementations, which are recognized by their estimated timers. They may keep
  // entries that a snapshot covers. For example, etcd keeps 5,000.
  if (leader.leadership?.heartbeatTimer.unsure !== undefined) return null;
  const { lastIncludedIndex: last, lastIncludedTerm } = leader.log.snapshot;
  const isInFlight = status !== 'down' && requestsReaching(world, server, last).length > 0;
  const hasEntry = hasEntryOrSnapshot(node, last, lastIncludedTerm);
  return hasEntry || isInFlight ? null : Math.min(node.log.length + 1, last);
}
