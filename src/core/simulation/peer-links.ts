import type { NodeId } from '../raft/node.js';
import { linkName, type World } from './world.js';

export const otherServerIds = ({ servers }: World, node: NodeId): readonly NodeId[] =>
  servers.map(({ id }) => id).filter((id) => id !== node);

/** Lists the links between a server and its peers, in both directions. */
export const linksToPeers = (node: NodeId, peers: readonly NodeId[]): readonly string[] =>
  peers.flatMap((peer) => [linkName(node, peer), linkName(peer, node)]);
