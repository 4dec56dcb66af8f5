import { updateFollowerLastContact } from './follower-contact.js';
import { Log } from './log.js';
import type { AppendEntries, InstallSnapshot, RaftInput, ReplyInput } from './messages.js';
import { termAt, type NodeId } from './node.js';
import { advanceFollowerProgress, sendEntries } from './send-entries.js';
import type { StepContext } from './step-context.js';
import {
  acceptLeader,
  adoptNewerReplyTerm,
  adoptNewerTerm,
  checkReplyIsCurrent,
} from './term-and-role-changes.js';

/** Replaces applied entries with the state that they produced (§7). Each node does this on its own. */
export function compactLog(
  ctx: StepContext,
  { index, data }: Extract<RaftInput, { kind: 'compact' }>,
): void {
  const { id, log, lastApplied } = ctx.node;
  if (!log.has(index) || index > lastApplied) return;
  const lastIncluded = { lastIncludedIndex: index, lastIncludedTerm: termAt(log, index) };
  const lastConfig = log.truncate(index).configured?.configuration ?? null;
  ctx.editNode().log = log.withSnapshot({ ...lastIncluded, lastConfig, data });
  const entries = index - log.start;
  ctx.emit({ kind: 'snapshot-taken', rule: 'snapshots', node: id, ...lastIncluded, entries });
}

/**
 * Sends the snapshot to a follower that needs a deleted entry (§7). Snapshots are large, so only a follower that has
 * just replied gets one. The snapshot is sent again only if the follower rejects a request that was sent at least an
 * election timeout after it.
 */
export function sendSnapshotIfNeeded(
  ctx: StepContext,
  follower: NodeId,
  requestSentAt: number,
): void {
  const { id, currentTerm: term, log, leadership } = ctx.node;
  const nextIndex = leadership?.nextIndex[follower] ?? Infinity;
  if (leadership === null || log.snapshot === null || nextIndex > log.start) return;
  const lastSent = leadership.sent[follower];
  const [, resendTimeout] = ctx.electionTimeouts();
  const isInFlight =
    lastSent?.isSnapshot &&
    lastSent.upTo >= nextIndex &&
    requestSentAt < lastSent.at + resendTimeout;
  if (isInFlight) return;
  const { now } = ctx.time;
  const sent = { upTo: log.start, since: now, at: now, isSnapshot: true } as const;
  ctx.editNode().leadership = { ...leadership, sent: { ...leadership.sent, [follower]: sent } };
  const body = { term, leaderId: id, ...log.snapshot };
  ctx.send({ to: follower, path: '/install_snapshot', body });
  ctx.emit({
    kind: 'snapshot-sent',
    rule: 'snapshots',
    node: id,
    follower,
    nextIndex,
    lastIncludedIndex: body.lastIncludedIndex,
    lastIncludedTerm: body.lastIncludedTerm,
  });
}

/** Handles an InstallSnapshot RPC (Figure 13). */
export function receiveSnapshot(ctx: StepContext, request: InstallSnapshot): void {
  const { term, leaderId: leader, ...snapshot } = request;
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const { rules } = ctx;
  adoptNewerTerm(ctx, term);
  const { id, currentTerm, commitIndex } = ctx.node;
  const common = { rule: 'snapshots', node: id, leader, term, lastIncludedIndex } as const;
  ctx.reply = { term: currentTerm };
  if (rules.isStale(term, currentTerm)) {
    ctx.emit({ kind: 'snapshot-refused', ...common, currentTerm });
    return;
  }
  acceptLeader(ctx, request);
  const node = ctx.editNode();
  node.electionTimer &&= ctx.newElectionTimer();
  if (rules.isOldSnapshot(lastIncludedIndex, commitIndex)) {
    ctx.emit({ kind: 'snapshot-ignored', ...common, commitIndex });
    return;
  }
  const { log } = node;
  const hasLastEntry =
    log.has(lastIncludedIndex) && termAt(log, lastIncludedIndex) === lastIncludedTerm;
  const keepsTail = lastIncludedIndex >= log.start && rules.keepsAfterSnapshot(hasLastEntry);
  node.log = keepsTail ? log.withSnapshot(snapshot) : Log.of([], snapshot);
  node.commitIndex = lastIncludedIndex;
  node.lastApplied = lastIncludedIndex;
  const kept = node.log.length - lastIncludedIndex;
  const discarded = log.length - log.start - kept;
  const fact = {
    kind: 'snapshot-installed',
    ...common,
    lastIncludedTerm,
    kept,
    discarded,
  } as const;
  const isTailCorrect = keepsTail === hasLastEntry || log.length <= lastIncludedIndex;
  if (lastIncludedIndex <= commitIndex) ctx.emit({ ...fact, despite: 'old' });
  else if (isTailCorrect) ctx.emit(fact);
  else ctx.emit({ ...fact, despite: keepsTail ? 'tail-kept' : 'tail-deleted' });
}

/** Handles a reply to InstallSnapshot. The follower now has everything that the snapshot covers. */
export function receiveSnapshotReply(
  ctx: StepContext,
  reply: ReplyInput<'/install_snapshot'>,
): void {
  const { from: follower, path, request, sentAt, body } = reply;
  if (adoptNewerReplyTerm(ctx, body.term, path)) return;
  if (!checkReplyIsCurrent(ctx, follower, path, request.term)) return;
  updateFollowerLastContact(ctx, follower, sentAt);
  const { id, leadership } = ctx.node;
  const before = leadership?.matchIndex[follower];
  if (leadership === null || before === undefined) return;
  const matchIndex = Math.max(before, request.lastIncludedIndex);
  const nextIndex = Math.max(leadership.nextIndex[follower] ?? 1, request.lastIncludedIndex + 1);
  const common = { rule: 'snapshots', node: id, follower } as const;
  ctx.emit({ kind: 'snapshot-acknowledged', ...common, matchIndex, before });
  advanceFollowerProgress(ctx, leadership, follower, nextIndex, matchIndex);
  sendEntries(ctx, [follower]);
  sendSnapshotIfNeeded(ctx, follower, sentAt);
}

/**
 * Returns the part of a request that comes after the receiver's snapshot. The entries in a snapshot are committed, so
 * they are known to match the leader's (§7).
 */
export function trimRequestToSnapshot(log: Log, request: AppendEntries): AppendEntries {
  const { start } = log;
  if (request.prevLogIndex >= start) return request;
  const entries = request.entries.slice(start - request.prevLogIndex);
  return { ...request, prevLogIndex: start, prevLogTerm: termAt(log, start), entries };
}
