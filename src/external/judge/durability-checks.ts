import type { NodeId } from '../../core/raft/node.js';
import type { TraceRpcReply, TraceRpcRequest, TraceNodeState, TraceStep } from '../traces/trace.js';
import type { Divergence } from './finding.js';
import { isSuccessOrVoteGranted } from './known-trace-node-state.js';

/** The votes and entries that servers have acknowledged to each other, which must survive a crash. */
export class AcknowledgementTracker {
  /** The highest confirmed index, keyed by replying server, caller, RPC path and term. */
  readonly #confirmedIndexes = new Map<string, number>();

  /** Records a reply that has arrived. */
  recordReply({ event, node, peer, request, reply }: TraceStep): void {
    if (event !== 'reply' || peer === null || request === null || reply === null) return;
    if (!isSuccessOrVoteGranted(reply)) return;
    const key = exchangeKey(peer, node, request);
    const known = this.#confirmedIndexes.get(key) ?? 0;
    this.#confirmedIndexes.set(key, Math.max(known, confirmedIndex(request, reply)));
  }

  /** Returns the part of a step's state that the server acknowledged in a reply that arrived, or null. */
  acknowledgedPart({ event, node, peer, request, reply, state }: TraceStep): TraceNodeState | null {
    if (event !== 'request' || peer === null || request === null || reply === null) return null;
    if (request.path === '/pre_vote') return null;
    const confirmed = confirmedIndex(request, reply);
    const acknowledged = this.#confirmedIndexes.get(exchangeKey(node, peer, request)) ?? -1;
    if (!isSuccessOrVoteGranted(reply) || acknowledged < confirmed) return null;
    return request.path === '/request_vote'
      ? { ...state, log: undefined }
      : { ...state, votedFor: undefined, log: state.log?.truncate(confirmed) };
  }
}

const exchangeKey = (by: NodeId, to: NodeId, { path, body }: TraceRpcRequest) =>
  `${by} ${to} ${path} ${body.term}`;

const confirmedIndex = ({ path, body }: TraceRpcRequest, reply: TraceRpcReply) =>
  path === '/append_entries' && 'matchIndex' in reply
    ? Math.min(reply.matchIndex, body.prevLogIndex + body.entries.length)
    : 0;

/** Time in ms for which a killed server may continue after its disk was copied. */
const CRASH_GRACE_MS = 20;

/**
 * Finds data that must be on disk (Figure 2, "Persistent state") but was lost in a restart. A server may lose
 * unacknowledged changes from just before the crash. With `logsBeforeSaving`, it may lose unacknowledged changes of any
 * age.
 */
export function findLostPersistentState(
  stepsBeforeCrash: readonly TraceStep[],
  { state }: TraceStep,
  acknowledgements: AcknowledgementTracker,
  logsBeforeSaving: boolean,
): Divergence | null {
  const savedBefore = logsBeforeSaving
    ? -Infinity
    : (stepsBeforeCrash.at(-1)?.at ?? 0) - CRASH_GRACE_MS;
  for (const step of stepsBeforeCrash.toReversed()) {
    const lost = findLoss(step.state, state);
    if (lost === null || step.at < savedBefore) return lost;
    const acknowledged = acknowledgements.acknowledgedPart(step);
    const proven = acknowledged === null ? null : findLoss(acknowledged, state);
    if (proven !== null) return proven;
  }
  return null;
}

function findLoss(before: TraceNodeState, after: TraceNodeState): Divergence | null {
  const term = before.currentTerm;
  if (term !== undefined && after.currentTerm !== undefined) {
    if (after.currentTerm < term)
      return { kind: 'term-forgotten', was: term, is: after.currentTerm };
    if (after.currentTerm > term) return null;
    const [was, is] = [before.votedFor, after.votedFor];
    const hasLostVote = typeof was === 'string' && is !== undefined && is !== was;
    if (hasLostVote) return { kind: 'vote-forgotten', term, was, is };
  }
  const hasUnknownEntries = before.unknownUpTo > 0 || after.unknownUpTo > 0;
  if (before.log === undefined || after.log === undefined || hasUnknownEntries) return null;
  if (after.log.extends(before.log)) return null;
  return { kind: 'log-forgotten', was: before.log.length, is: after.log.length };
}
