import { isSuccessOrVoteGranted } from '../../external/judge/known-trace-node-state.js';
import { logHasTermAt } from '../../external/judge/log-helpers.js';
import { Log } from '../../core/raft/log.js';
import type { RaftReply, RaftRequest } from '../../core/raft/messages.js';
import type { RaftNode } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import type { TraceNodeState } from '../../external/traces/trace.js';
import type { EtcdMemberTracker } from './member-tracker.js';
import { nextIndexAfterRejection, toRaftReply } from './to-raft-rpcs.js';
import type { PendingEtcdRpc } from './reply-matcher.js';
import type { UnpublishedMemberStep } from '../observed/step-buffer.js';
import type { EtcdMessage } from './decode-messages.js';
import { reportAppliedEntries, reportLostElection } from './report-local-steps.js';

/**
 * Reports that a member handled a request and replied with `message`. `arrives` is the reply's arrival time. If several
 * requests share one reply, `arrives` is null for all but the last request.
 */
export function reportHandledRequest(
  tracker: EtcdMemberTracker,
  call: PendingEtcdRpc,
  message: Pick<EtcdMessage, 'term' | 'reject'>,
  arrives: number | null,
): void {
  const { exchange, request } = call;
  const reply = toRaftReply(request, message, tracker.node.currentTerm);
  // Skip a reply from an earlier term. Replies travel in a separate stream, so the proxy can see a reply after the
  // member has entered a later term.
  if (reply.term < tracker.node.currentTerm) return;
  const isConsistent = () =>
    !isSuccessOrVoteGranted(reply) || matchesLog(tracker.node.log, request);
  // Skip a request that does not match the member's log and has no reply of its own. The member must have rejected it,
  // and the success that we saw belongs to a later request.
  if (arrives === null && !isConsistent()) return;
  const requestTerm = request.path === '/pre_vote' ? 0 : request.body.term;
  if (!isConsistent() || reply.term > Math.max(requestTerm, tracker.node.currentTerm))
    tracker.resync();
  if (!isConsistent() || reply.term < tracker.node.currentTerm) return;
  const step = reportReceivedRequest(
    tracker,
    call,
    reply,
    stateAfterSnapshot(tracker.node, request),
  );
  if (arrives !== null) {
    call.reply = reply;
    step.answers.push({ exchange, status: 200, body: reply, arrives });
  }
  reportAppliedEntries(tracker);
}

export function reportReceivedRequest(
  tracker: EtcdMemberTracker,
  { exchange, from: peer, request, message }: PendingEtcdRpc,
  reply: RaftReply | null,
  state: Partial<TraceNodeState>,
): UnpublishedMemberStep {
  const input = { kind: 'request', exchange, from: peer, ...request } as const;
  const isHeartbeat = message.type === 'Heartbeat';
  return tracker.recordStep({ event: 'request', peer, request, reply, state, isHeartbeat }, input);
}

const matchesLog = (log: Log, { path, body }: RaftRequest) =>
  path !== '/append_entries' ||
  body.prevLogIndex < log.start ||
  logHasTermAt(log, body.prevLogIndex, body.prevLogTerm);

/**
 * Returns the log after an InstallSnapshot. etcd installs a snapshot only if its log lacks the snapshot's last entry.
 */
function stateAfterSnapshot(
  { log, commitIndex }: RaftNode,
  { path, body }: RaftRequest,
): Partial<TraceNodeState> {
  if (path !== '/install_snapshot') return {};
  const { term: _, leaderId: __, ...snapshot } = body;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  return {
    log: index <= commitIndex || logHasTermAt(log, index, term) ? log : Log.of([], snapshot),
  };
}

export function reportReceivedReply(
  tracker: EtcdMemberTracker,
  call: PendingEtcdRpc,
  state: Partial<TraceNodeState>,
): void {
  const { exchange, to: peer, request, reply } = call;
  if (reply === null) return;
  const input = { kind: 'reply', exchange, from: peer, status: 200, body: reply } as const;
  // Ignore a removed server's reply unless it has a higher term, because that server's copies no longer count.
  const { node } = tracker;
  const counts = followersOf(node).includes(peer) || reply.term > node.currentTerm;
  tracker.recordStep(
    counts ? { event: 'reply', peer, request, reply, state } : { event: 'other' },
    input,
  );
  reportLostElection(tracker);
  reportAppliedEntries(tracker);
}

/**
 * Returns a leader's nextIndex after a rejected append. The leader lowers it only while probing for the point at which
 * the logs match.
 */
export function indexesAfterRejection(
  { node, disk }: EtcdMemberTracker,
  reply: EtcdMessage,
): Partial<TraceNodeState> {
  const { leadership, currentTerm } = node;
  const { type, reject, from, term } = reply;
  const isProbing = term === currentTerm && leadership?.matchIndex[from] === 0;
  if (type !== 'AppResp' || !reject || !isProbing) return {};
  const next = Math.min(
    nextIndexAfterRejection(reply, disk),
    leadership.nextIndex[from] ?? Infinity,
  );
  return { nextIndex: { ...leadership.nextIndex, [from]: next } };
}
