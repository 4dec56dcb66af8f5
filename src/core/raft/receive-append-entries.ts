import { commitAndApply } from './commit.js';
import { diffLogs, type LogChange } from './diff-logs.js';
import { rejectionHint } from './fast-backup.js';
import type { AppendEntries } from './messages.js';
import {
  reportAppendAccepted,
  reportCommitLearned,
  reportDeletedEntries,
  reportLogMismatch,
  reportStaleAppend,
} from './reports/append-entries.js';
import { trimRequestToSnapshot } from './snapshots.js';
import type { StepContext } from './step-context.js';
import { acceptLeader, adoptNewerTerm, resetTimerOnAppend } from './term-and-role-changes.js';

/** Handles an AppendEntries RPC (Figure 2, "Receiver implementation"). */
export function receiveAppendEntries(ctx: StepContext, request: AppendEntries): void {
  // All servers 2: adopt a higher term before looking at the request.
  adoptNewerTerm(ctx, request.term);

  // Followers 2: hearing from the current leader resets the election timer.
  resetTimerOnAppend(ctx, request);

  const success = tryAcceptEntries(ctx, request);
  const { currentTerm: term } = ctx.node;
  const reply = { term, success, matchIndex: success ? ctx.rules.matchAfter(request) : 0 };

  // [capability: fast-backup] A rejection can include a hint about where the logs differ.
  ctx.reply = success ? reply : { ...reply, ...rejectionHint(ctx, request) };
}

/** Follows the receiver's five rules, and returns the `success` of the reply. */
function tryAcceptEntries(ctx: StepContext, request: AppendEntries): boolean {
  const { rules } = ctx;
  const { currentTerm, log } = ctx.node;

  // AppendEntries 1: reject a request from an earlier term (§5.1).
  if (rules.isStale(request.term, currentTerm)) {
    reportStaleAppend(ctx, request);
    return false;
  }

  // Candidates 3: the sender leads the current term, so become its follower.
  acceptLeader(ctx, request);

  // [capability: snapshots] Without a snapshot, `trimmed` is the request itself.
  const trimmed = trimRequestToSnapshot(log, request);

  // AppendEntries 2: reject the request unless the log has an entry with prevLogTerm at prevLogIndex (§5.3).
  // [bug hook] `isChecked` is always true in correct Raft.
  if (rules.isChecked() && !rules.logMatches(log, trimmed.prevLogIndex, trimmed.prevLogTerm)) {
    reportLogMismatch(ctx, request, trimmed, log);
    return false;
  }

  // AppendEntries 3 and 4: delete the entries from the first conflict on, and append the new ones (§5.3).
  const change = storeEntries(ctx, trimmed);
  reportAppendAccepted(ctx, request, trimmed, log, change);

  // AppendEntries 5: raise commitIndex to leaderCommit, but not beyond the request's last entry.
  followLeaderCommit(ctx, request);
  return true;
}

/** Stores the request's entries. Returns the change to the log, or null if the log stays the same. */
function storeEntries(ctx: StepContext, request: AppendEntries): LogChange | null {
  const oldLog = ctx.node.log;
  const log = ctx.rules.store(oldLog, request.prevLogIndex, request.entries);
  if (log === oldLog) return null;
  ctx.editNode().log = log;
  const change = diffLogs(oldLog, log, request.prevLogIndex);
  reportDeletedEntries(ctx, request, oldLog, change);
  return change;
}

/** Updates the follower's commitIndex from the request, and applies the newly committed entries. */
function followLeaderCommit(ctx: StepContext, request: AppendEntries): void {
  const { node, rules } = ctx;
  const commitIndex = rules.followerCommit(node.commitIndex, request, node.log);
  if (commitIndex === node.commitIndex) return;
  reportCommitLearned(ctx, request, commitIndex);
  commitAndApply(ctx, commitIndex);
}
