/* Shows the lines of a real server's log file. They are not replayed, because our node would decide what they omit. */
import { createEmptyNode, type NodeId } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { withTraceNodeState } from '../judge/known-trace-node-state.js';
import { asUnreachableServer, neverReachedServer } from '../observed/unreachable-servers.js';
import type { TraceStep } from '../traces/trace.js';

const FIELDS = ['role', 'currentTerm', 'votedFor'] as const;

/** A server that has no line so far. */
export const unloggedServer = (id: NodeId, peers: readonly NodeId[]): RaftServer => ({
  ...neverReachedServer(id, peers),
  unrecorded: FIELDS,
});

/** A server as one of its lines shows it. */
export function loggedServer(before: RaftServer, { logged, state, peer }: TraceStep): RaftServer {
  if (logged?.act === 'falls-silent') return asUnreachableServer(before);
  if (logged?.act === 'stops') return { ...asUnreachableServer(before), status: 'down' };
  const { id, peers, currentTerm } = before.node;
  const blank = { ...createEmptyNode(id, peers), currentTerm };
  const node = withTraceNodeState(blank, { ...state, log: undefined, voters: undefined });
  const keepsLeader = state.currentTerm === currentTerm && logged?.act !== 'loses-leader';
  const knownLeader = keepsLeader ? before.node.leaderId : null;
  const leaderId = logged?.act === 'follows' ? peer : knownLeader;
  return {
    ...before,
    status: 'up',
    node: { ...node, leaderId, electionTimer: null },
    unrecorded: FIELDS.filter((field) => state[field] === undefined),
  };
}
