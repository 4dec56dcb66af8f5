import { advanceCommitIndex } from './commit.js';
import { readRoundField, updateFollowerLastContact } from './follower-contact.js';
import { Log, type Snapshot } from './log.js';
import type { AppendEntries, InstallSnapshot, RaftInput, ReplyInput } from './messages.js';
import { termAt, type NodeId } from './node.js';
import {
  reportSnapshotAcknowledged,
  reportSnapshotIgnored,
  reportSnapshotInstalled,
  reportSnapshotRefused,
  reportSnapshotSent,
  reportSnapshotTaken,
} from './reports/snapshots.js';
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
  const { log, lastApplied } = ctx.node;
  if (!log.has(index) || index > lastApplied) return;
  const lastIncluded = { lastIncludedIndex: index, lastIncludedTerm: termAt(log, index) };
  const lastConfig = log.truncate(index).configured?.configuration ?? null;
  reportSnapshotTaken(ctx, index);
  const node = ctx.editNode();
  node.log = log.withSnapshot({ ...lastIncluded, lastConfig, data });
  // [bug hook] Only an edited rule lets commitIndex fall below an applied entry.
  node.commitIndex = Math.max(node.commitIndex, index);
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
  ctx.send({
    to: follower,
    path: '/install_snapshot',
    body: { term, leaderId: id, ...log.snapshot, ...readRoundField(ctx.node) },
  });
  reportSnapshotSent(ctx, follower, nextIndex, log.snapshot);
}

/** Handles an InstallSnapshot RPC (Figure 13). Rules 2 to 4 collect chunks, and our snapshots come in one piece. */
export function receiveSnapshot(ctx: StepContext, request: InstallSnapshot): void {
  const { term, lastIncludedIndex, lastIncludedTerm, lastConfig, data } = request;
  const { rules } = ctx;

  // All servers 2: adopt a higher term before looking at the request.
  adoptNewerTerm(ctx, term);
  ctx.reply = { term: ctx.node.currentTerm };

  // InstallSnapshot 1: reply at once to a request from an earlier term.
  if (rules.isStale(term, ctx.node.currentTerm)) return reportSnapshotRefused(ctx, request);

  // Followers 2 and Candidates 3: the sender leads the current term, so follow it and reset the election timer.
  acceptLeader(ctx, request);
  const node = ctx.editNode();
  node.electionTimer &&= ctx.newElectionTimer();

  // InstallSnapshot 5: save the snapshot, unless the node has already committed everything that it covers.
  if (rules.isOldSnapshot(lastIncludedIndex, node.commitIndex))
    return reportSnapshotIgnored(ctx, request);
  const snapshot = { lastIncludedIndex, lastIncludedTerm, lastConfig, data };

  // InstallSnapshot 6: if the log has the snapshot's last entry, keep the entries after it.
  // InstallSnapshot 7: otherwise, discard the whole log.
  const { log } = node;
  const hasLastEntry = hasLastEntryOf(snapshot, log);
  const keepsTail = lastIncludedIndex >= log.start && rules.keepsAfterSnapshot(hasLastEntry);
  reportSnapshotInstalled(ctx, request, keepsTail, hasLastEntry);
  node.log = keepsTail ? log.withSnapshot(snapshot) : Log.of([], snapshot);

  // InstallSnapshot 8: after this step, the server resets its state machine to the snapshot's state.
  node.commitIndex = lastIncludedIndex;
  node.lastApplied = lastIncludedIndex;
}

/** Checks whether a log has the last entry that a snapshot covers. */
export const hasLastEntryOf = (
  { lastIncludedIndex, lastIncludedTerm }: Snapshot,
  log: Log,
): boolean => log.has(lastIncludedIndex) && termAt(log, lastIncludedIndex) === lastIncludedTerm;

/** Handles a reply to InstallSnapshot. The follower now has everything that the snapshot covers. */
export function receiveSnapshotReply(
  ctx: StepContext,
  reply: ReplyInput<'/install_snapshot'>,
): void {
  const { from: follower, path, request, sentAt, body } = reply;
  if (adoptNewerReplyTerm(ctx, body.term, path)) return;
  if (!checkReplyIsCurrent(ctx, reply)) return;
  updateFollowerLastContact(ctx, reply);
  const { leadership } = ctx.node;
  const before = leadership?.matchIndex[follower];
  if (leadership === null || before === undefined) return;
  const matchIndex = Math.max(before, request.lastIncludedIndex);
  const nextIndex = Math.max(leadership.nextIndex[follower] ?? 1, request.lastIncludedIndex + 1);
  reportSnapshotAcknowledged(ctx, follower, before, matchIndex);
  advanceFollowerProgress(ctx, leadership, follower, nextIndex, matchIndex);
  advanceCommitIndex(ctx);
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
