import type { NodeId } from '../raft/node.js';
import { linkName, type World } from './world.js';

/**
 * The groups into which cut links have split the cluster. Nodes of different groups cannot reach each other, not even
 * through others. A connected cluster is one group. Groups and their members are in the order of the nodes.
 */
export function findPartitionGroups({ servers, cuts }: World): readonly (readonly NodeId[])[] {
  const unvisited = new Set(servers.map(({ id }) => id));
  const groups: NodeId[][] = [];
  for (const { id } of servers) {
    if (!unvisited.delete(id)) continue;
    const group = [id];
    // This is a breadth-first search, so `group` grows during the loop.
    for (const member of group) {
      for (const other of unvisited) {
        if (!isConnected(cuts, member, other)) continue;
        unvisited.delete(other);
        group.push(other);
      }
    }
    groups.push(group.toSorted());
  }
  return groups;
}

/**
 * Moves a node to the next partition group. A node in the last group moves to a new group of its own. If it is already
 * alone there, it moves to the first group.
 */
export function moveToNextPartitionGroup(
  groups: readonly (readonly NodeId[])[],
  id: NodeId,
): readonly (readonly NodeId[])[] {
  const from = groups.findIndex((group) => group.includes(id));
  const isAlone = groups[from]?.length === 1;
  const to = isAlone && from === groups.length - 1 ? 0 : from + 1;
  return [...groups, []]
    .map((group, i) => {
      const others = group.filter((other) => other !== id);
      return i === to ? [...others, id].toSorted() : others;
    })
    .filter(({ length }) => length > 0);
}

/** True if a link works in at least one direction. */
function isConnected(cuts: readonly string[], a: NodeId, b: NodeId): boolean {
  return !cuts.includes(linkName(a, b)) || !cuts.includes(linkName(b, a));
}
