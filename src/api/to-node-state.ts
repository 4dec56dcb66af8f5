import { nextDeadline, roleOf, type RaftNode } from '../core/raft/node.js';
import type { NodeState } from './node-state.js';

/** A node as plain values, independent of how the engine keeps them. */
export function toNodeState(node: RaftNode): NodeState {
  const { id, currentTerm, votedFor, log, commitIndex, lastApplied, leaderId, leadership } = node;
  return {
    id,
    role: roleOf(node),
    currentTerm,
    votedFor,
    log: Array.from(log, ({ term, command, session }) => ({
      term,
      command,
      ...(session && { session: { ...session } }),
    })),
    commitIndex,
    lastApplied,
    leaderId,
    nextIndex: leadership && { ...leadership.nextIndex },
    matchIndex: leadership && { ...leadership.matchIndex },
    deadline: nextDeadline(node),
  };
}
