import { configurationOf, type NodeId } from '../../core/raft/node.js';
import { tallyVoterSet } from '../../core/raft/quorum.js';
import { findPartitionGroups } from '../../core/simulation/partition-groups.js';
import { linkName, type World } from '../../core/simulation/world.js';
import { displayedConfiguration } from '../explain/members/displayed-configuration.js';
import { areSameVoterSets } from '../explain/members/node-sets.js';

/** Running servers that all reach each other, and no other running server. */
export interface NetworkSide {
  readonly ids: readonly NodeId[];
  /** The number of voters on this side, and in the whole cluster. */
  readonly count: number;
  readonly size: number;
  /** True if the cluster also has servers that do not vote. */
  readonly countsOnlyVoters: boolean;
  readonly isMajority: boolean;
}

/**
 * Returns the sides of a network partition. A group is a side only if all its servers are linked directly and in both
 * directions. A frozen server does not reply, so it belongs to no side.
 */
export function findNetworkSides(world: World): readonly NetworkSide[] {
  const { servers, cuts } = world;
  // Report no sides if the page cannot reach a live server, because that server could be on any side.
  if (cuts.length === 0 || servers.some(({ status }) => status === 'unreachable')) return [];
  const voters = findUndisputedVoters(world);
  if (voters === null) return [];
  const running = servers.filter(({ status }) => status === 'up');
  return findPartitionGroups({ ...world, servers: running })
    .filter((ids) => ids.every((a) => ids.every((b) => !cuts.includes(linkName(a, b)))))
    .map((ids) => {
      const { count, size, needed } = tallyVoterSet(voters, ids);
      const countsOnlyVoters = size !== servers.length;
      return { ids, count, size, countsOnlyVoters, isMajority: count >= needed };
    });
}

/**
 * Returns the voters. Returns null if "a majority" is ambiguous: in a joint configuration, or if running voters
 * disagree.
 */
function findUndisputedVoters(world: World): readonly NodeId[] | null {
  const sets = displayedConfiguration(world).voters;
  const [voters = []] = sets;
  const isDisputed = world.servers.some(
    ({ id, status, node }) =>
      status === 'up' &&
      voters.includes(id) &&
      !areSameVoterSets(configurationOf(node).voters, sets),
  );
  return sets.length > 1 || voters.length === 0 || isDisputed ? null : voters;
}
