import type { Input } from '../../core/raft/messages.js';
import type { RecordedRequest, Step } from '../traces/trace.js';
import { isYes } from './known.js';

/** The message that came with a step; null if there was none or it is unknown. */
export function inputOf({ event, request, reply, peer }: Step): Input | null {
  if (event === 'timeout') return { kind: 'deadline' };
  if (request === null) return null;
  if (event === 'request') return { kind: 'request', ...confirmed(request, reply) };
  if (event !== 'reply' || reply === null || peer === null) return null;
  const { path, body } = request;
  return { kind: 'reply', from: peer, path, request: body, sentAt: Infinity, body: reply } as Input;
}

/**
 * A request with only the entries that its receiver confirmed. Some implementations reply with their commitIndex and
 * ignore the rest.
 */
function confirmed(request: RecordedRequest, reply: Step['reply']): RecordedRequest {
  if (request.path !== '/append_entries' || reply === null || !isYes(reply)) return request;
  const { prevLogIndex, entries } = request.body;
  const taken = 'matchIndex' in reply ? Math.max(0, reply.matchIndex - prevLogIndex) : Infinity;
  if (taken >= entries.length) return request;
  return { path: request.path, body: { ...request.body, entries: entries.slice(0, taken) } };
}
