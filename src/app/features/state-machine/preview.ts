import { termAt } from '../../../core/raft/node.js';
import { followersOf } from '../../../core/raft/quorum.js';
import type { Server } from '../../../core/server/server.js';
import { apply } from '../../../core/simulation/apply.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';

/** Previews a snapshot by running the real command, so the preview cannot differ from the result. */
export function withSnapshot(world: World, { id, node }: Server, index: number): World {
  if (index <= node.log.start) return world;
  return apply(world, { at: world.time, command: { do: 'compact', node: id, index } });
}

/** An index that a follower lacks, that is not in flight, and that the leader has compacted; null if there is none. */
export function lackedBy({ id, status, node: { log } }: Server, world: World): number | null {
  const leader = leaderOf(world)?.node;
  if (leader?.log.snapshot == null || !followersOf(leader).includes(id)) return null;
  // Other systems, whose timers are only estimated, can keep entries behind their snapshot: etcd keeps 5,000.
  if (leader.leadership?.heartbeatTimer.unsure !== undefined) return null;
  const { lastIncludedIndex: last, lastIncludedTerm } = leader.log.snapshot;
  const holds = (index: number, term: number) =>
    index <= log.start || (log.has(index) && termAt(log, index) === term);
  const isComing = world.exchanges.some(
    (one) =>
      one.path === '/append_entries' &&
      one.to === id &&
      one.reply === null &&
      one.lost === null &&
      status !== 'down' &&
      holds(one.request.prevLogIndex, one.request.prevLogTerm) &&
      one.request.prevLogIndex + one.request.entries.length >= last,
  );
  return holds(last, lastIncludedTerm) || isComing ? null : Math.min(log.length + 1, last);
}
