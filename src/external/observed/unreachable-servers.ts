import type { NodeId } from '../../core/raft/node.js';
import { createRaftServer, type RaftServer } from '../../core/server/raft-server.js';
import type { Fact, WorldFact } from '../../core/simulation/facts.js';

/** A process that was never reached. Only its name is known. */
export function neverReachedServer(id: NodeId, peers: readonly NodeId[]): RaftServer {
  return { ...createRaftServer(id, peers), status: 'unreachable' };
}

/** A process that became unreachable, as last seen. Its timers and its role are unknown. */
export function asUnreachableServer(server: RaftServer): RaftServer {
  const unknownFields = { electionTimer: null, candidacy: null, leadership: null };
  return { ...server, status: 'unreachable', node: { ...server.node, ...unknownFields } };
}

export function nodeSeenFact(
  { id: node, node: { currentTerm: term, leadership, log } }: RaftServer,
  how: Extract<WorldFact, { kind: 'node-seen' }>['how'],
): Fact {
  const leads = leadership !== null;
  return { kind: 'node-seen', node, term, leads, entries: log.length, how };
}
