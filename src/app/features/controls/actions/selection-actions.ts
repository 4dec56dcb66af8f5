import { membersOf } from '../../../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../../../core/raft/node.js';
import { otherVotersOf } from '../../../../core/raft/quorum.js';
import { mayBeUp, type RaftServer } from '../../../../core/server/raft-server.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { isIsolated, peersToRejoin } from '../../../../core/simulation/isolation.js';
import { findLeader, findServer, linkName, type World } from '../../../../core/simulation/world.js';
import { nodesConnectedTo } from '../../../../core/simulation/reachable-nodes.js';
import type { Action, ActionName, ImpossibleReason } from './action.js';

/** The keys that act on the selected server or message. */
export const SHORTCUTS: Readonly<Partial<Record<ActionName, string>>> = {
  crash: 'K',
  restart: 'U',
  timeOut: 'T',
  freeze: 'F',
  thaw: 'F',
  drop: 'D',
  deliver: 'N',
  delay: 'L',
  duplicate: 'S',
};

/** Lists the faults that the user can inject into a server. Opposites, such as crash and restart, share a position. */
export function serverFaultActions(world: World, server: RaftServer): readonly Action[] {
  const { id: node, status } = server;
  const notRunning = mayBeUp(server) ? undefined : 'notRunning';
  return [
    status === 'down'
      ? { name: 'restart', command: { do: 'restart', node } }
      : { name: 'crash', command: { do: 'kill', node } },
    server.node.leadership === null
      ? { name: 'timeOut', command: { do: 'time-out', node }, impossible: notRunning }
      : { name: 'heartbeat', command: { do: 'beat', node }, impossible: notRunning },
    isIsolated(world, node)
      ? { name: 'heal', command: { do: 'reconnect', node, peers: peersToRejoin(world, node) } }
      : {
          name: 'cutOff',
          command: { do: 'isolate', node },
          impossible: world.servers.length < 2 ? 'noLinks' : undefined,
        },
    status === 'paused'
      ? { name: 'thaw', command: { do: 'thaw', node } }
      : { name: 'freeze', command: { do: 'freeze', node }, impossible: notRunning },
    { name: 'wipe', command: { do: 'wipe', node } },
  ];
}

/**
 * Returns the "Make leader" action for a simulated server. The store's `makeLeader` chooses the actual commands,
 * usually a timeout.
 */
export function makeLeaderAction(world: World, server: RaftServer): Action {
  return {
    name: 'makeLeader',
    command: { do: 'time-out', node: server.id },
    impossible: obstacleToElection(world, server),
  };
}

function obstacleToElection(
  world: World,
  { id, status, node }: RaftServer,
): ImpossibleReason | undefined {
  if (status !== 'up') return 'notRunning';
  const isInLaterTerm = (other: NodeId): boolean =>
    findServer(world, other)!.node.currentTerm > node.currentTerm;
  if (node.leadership !== null)
    return nodesConnectedTo(world, id).some(isInLaterTerm) ? undefined : 'isLeader';
  return node.electionTimer === null ? 'notVoter' : undefined;
}

/** Returns the action that replaces all of a server's applied entries with a snapshot. */
export function takeSnapshotAction(server: RaftServer): Action {
  return {
    name: 'takeSnapshot',
    command: { do: 'compact', node: server.id },
    impossible: obstacleToSnapshot(server),
  };
}

function obstacleToSnapshot({ status, node }: RaftServer): ImpossibleReason | undefined {
  if (status !== 'up') return 'notRunning';
  return node.lastApplied > node.log.start ? undefined : 'nothingApplied';
}

export function leadershipTransferAction(world: World, to: NodeId): Action {
  return {
    name: 'makeLeader',
    command: { do: 'transfer', to },
    impossible: obstacleToTransfer(findLeader(world), to),
  };
}

function obstacleToTransfer(leader: RaftServer | null, to: NodeId): ImpossibleReason | undefined {
  if (leader?.status !== 'up') return 'noLeader';
  if (leader.id === to) return 'isLeader';
  if (!otherVotersOf(leader.node).includes(to)) return 'notVoter';
  return leader.node.leadership?.beyond?.transfer ? 'transferring' : undefined;
}

export function whyServerCannotBeRemoved(
  world: World,
  server: RaftServer,
): ImpossibleReason | undefined {
  const members = membersOf(configurationOf((findLeader(world) ?? server).node));
  if (!members.includes(server.id)) return 'notMember';
  return members.length < 2 ? 'lastMember' : undefined;
}

/** Cuts a link in one direction, or heals it. */
export function toggleOneWayCutAction({ cuts }: World, from: NodeId, to: NodeId): Action {
  const name = cuts.includes(linkName(from, to)) ? 'heal' : 'cut';
  return { name, command: { do: name, from, to } };
}

const MESSAGE_DELAY_MS = 50;

export function messageActions({ id: exchange, lost }: Exchange): readonly Action[] {
  const impossible = lost === null ? undefined : 'lost';
  return [
    { name: 'drop', command: { do: 'drop', exchange }, impossible },
    { name: 'deliver', command: { do: 'deliver', exchange } },
    { name: 'delay', command: { do: 'delay', exchange, by: MESSAGE_DELAY_MS }, impossible },
    { name: 'duplicate', command: { do: 'duplicate', exchange }, impossible },
  ];
}
