import type { NodeId } from '../../core/raft/node.js';
import { findPartitionGroups } from '../../core/simulation/partition-groups.js';
import type { World } from '../../core/simulation/world.js';

/** Returns the servers that a partition separates from at least half of the cluster. */
export function findCutOffServers(world: World): readonly NodeId[] {
  return findPartitionGroups(world)
    .filter(({ length }) => 2 * length <= world.servers.length)
    .flat();
}
