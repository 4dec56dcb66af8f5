import type { RaftInput } from '../../core/raft/messages.js';
import type { TraceRpcRequest, TraceStep } from '../traces/trace.js';
import { isSuccessOrVoteGranted } from './known-trace-node-state.js';

/**
 * Converts a step's timeout, request or reply to a `RaftInput`. Returns null if it has none or the message is unknown.
 */
export function raftInputOfStep({ event, request, reply, peer }: TraceStep): RaftInput | null {
  if (event === 'timeout') return { kind: 'deadline' };
  if (request === null) return null;
  if (event === 'request') return { kind: 'request', ...withConfirmedEntries(request, reply) };
  if (event !== 'reply' || reply === null || peer === null) return null;
  const { path, body } = request;
  return {
    kind: 'reply',
    from: peer,
    path,
    request: body,
    sentAt: Infinity,
    body: reply,
  } as RaftInput;
}

/**
 * A request with only the entries that its receiver confirmed. Some implementations reply with their commitIndex and
 * ignore the rest.
 */
function withConfirmedEntries(
  request: TraceRpcRequest,
  reply: TraceStep['reply'],
): TraceRpcRequest {
  if (request.path !== '/append_entries' || reply === null || !isSuccessOrVoteGranted(reply))
    return request;
  const { prevLogIndex, entries } = request.body;
  const confirmedCount =
    'matchIndex' in reply ? Math.max(0, reply.matchIndex - prevLogIndex) : Infinity;
  if (confirmedCount >= entries.length) return request;
  return {
    path: request.path,
    body: { ...request.body, entries: entries.slice(0, confirmedCount) },
  };
}
