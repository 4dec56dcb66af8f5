import type { NodeId } from '../raft/node.js';
import { linkName, type World } from './world.js';
import { linksToPeers, otherServerIds } from './peer-links.js';

/** True if a server has links, and all of them are cut in both directions. */
export const isIsolated = (world: World, node: NodeId): boolean =>
  world.servers.length > 1 &&
  linksToPeers(node, otherServerIds(world, node)).every((link) => world.cuts.includes(link));

/**
 * Returns the servers to which an isolated server reconnects: those that are not isolated. If every link is cut, it
 * returns the server that was left over when the others were cut off. That server itself rejoins all the others.
 */
export function peersToRejoin(world: World, node: NodeId): readonly NodeId[] {
  const others = otherServerIds(world, node);
  const connected = others.filter((id) => !isIsolated(world, id));
  if (connected.length > 0) return connected;
  // `isolate` lists a server's links again, so the oldest cut leads to the server that was never cut off.
  const leftOver = others.find((to) =>
    world.servers.some(({ id }) => linkName(id, to) === world.cuts[0]),
  );
  return leftOver === undefined ? others : [leftOver];
}
