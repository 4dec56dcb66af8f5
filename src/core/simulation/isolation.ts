/*
 * Chooses the commands that cut off or reconnect one server. Older releases cannot open a run with `isolate` or
 * `reconnect`, so these are used only if no other command says the same.
 */
import type { NodeId } from '../raft/node.js';
import type { SimulationCommand } from './command.js';
import { findPartitionGroups } from './partition-groups.js';
import { linkName, type World } from './world.js';
import { linksToPeers, otherServerIds } from './peer-links.js';

const areAllCut = ({ cuts }: World, links: readonly string[]): boolean =>
  links.every((link) => cuts.includes(link));

/** True if a server has links, and all of them are cut in both directions. */
export const isIsolated = (world: World, node: NodeId): boolean =>
  world.servers.length > 1 && areAllCut(world, linksToPeers(node, otherServerIds(world, node)));

/** Returns the command that cuts all links of a server, and changes no other link. */
export function cutOffCommand(world: World, node: NodeId): SimulationCommand {
  const cuts = [...world.cuts, ...linksToPeers(node, otherServerIds(world, node))];
  const groups = findPartitionGroups({ ...world, cuts });
  const hasCutInsideGroup = groups.some((group) =>
    group.some((from) => group.some((to) => cuts.includes(linkName(from, to)))),
  );
  if (hasCutInsideGroup) return { do: 'isolate', node };
  // The group that the server leaves stays unlisted, which makes it the last group. See `peersToRejoin`.
  const rest = groups.findLast(
    (group) => !group.includes(node) && !areAllCut(world, linksToPeers(node, group)),
  );
  return { do: 'partition', groups: groups.filter((group) => group !== rest) };
}

/** Returns the command that reconnects an isolated server, and changes no link between other servers. */
export function reconnectCommand(world: World, node: NodeId): SimulationCommand {
  const peers = peersToRejoin(world, node);
  const links = linksToPeers(node, peers);
  if (world.cuts.every((cut) => links.includes(cut))) return { do: 'heal-all' };
  return peers.length === 1
    ? { do: 'heal', from: node, to: peers[0]!, both: true }
    : { do: 'reconnect', node, peers };
}

/**
 * Returns the other servers that are not isolated. If every link is cut, it returns the server that was left over when
 * the others were cut off. That server itself rejoins all the others.
 */
function peersToRejoin(world: World, node: NodeId): readonly NodeId[] {
  const others = otherServerIds(world, node);
  const connected = others.filter((id) => !isIsolated(world, id));
  if (connected.length > 0) return connected;
  // A partition lists its cuts group by group, so the last cut starts in the last group.
  const leftOver = others.find((from) =>
    world.servers.some(({ id }) => linkName(from, id) === world.cuts.at(-1)),
  );
  return leftOver === undefined ? others : [leftOver];
}
