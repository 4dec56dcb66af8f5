import {
  prevLogIndexIfPastLogEnd,
  isZeroValueReply,
  type TraceNodeState,
  type TraceStep,
} from '../traces/trace.js';
import type { Divergence } from './finding.js';
import { isSuccessOrVoteGranted } from './known-trace-node-state.js';

/**
 * Checks that a reply carries currentTerm, after the request's term has been adopted (Figure 2, results of both RPCs).
 */
export function checkReplyTerm(step: TraceStep, before: TraceNodeState): Divergence | null {
  const { event, request, reply, state } = step;
  if (event !== 'request' || reply === null || state.currentTerm === undefined) return null;
  if (request?.path !== '/request_vote' && request?.path !== '/append_entries') return null;
  // Do not rely on the recorded term alone, because the line may have been written after a later step raised the term
  // again.
  const term = Math.min(state.currentTerm, Math.max(before.currentTerm ?? 0, request.body.term));
  if (reply.term >= term) return null;
  // If the server was in term 0, a blank reply may only be outdated: its handler may fill in the reply before adopting
  // the request's term.
  const missingIndex = prevLogIndexIfPastLogEnd(step);
  return isZeroValueReply(reply) && (before.currentTerm !== 0 || missingIndex !== null)
    ? { kind: 'reply-empty', term, missingIndex }
    : { kind: 'reply-term-outdated', said: reply.term, term };
}

/**
 * Checks that a successful reply moves nextIndex past the confirmed entries (Leaders, rule 3). Replies to earlier
 * attempts may be ignored.
 */
export function checkNextIndex(step: TraceStep, before: TraceNodeState): Divergence | null {
  const { event, peer: follower, request, reply, state } = step;
  if (event !== 'reply' || follower === null || request?.path !== '/append_entries') return null;
  const { term, prevLogIndex, entries } = request.body;
  if (reply === null || !isSuccessOrVoteGranted(reply)) return null;
  if (state.role !== 'leader' || state.currentTerm !== term) return null;
  if (before.nextIndex?.[follower] !== prevLogIndex + 1) return null;
  const nextIndex = state.nextIndex?.[follower] ?? Infinity;
  const confirmed = Math.min(prevLogIndex + entries.length, state.matchIndex?.[follower] ?? -1);
  return nextIndex <= confirmed ? { kind: 'next-index-low', follower, nextIndex, confirmed } : null;
}
