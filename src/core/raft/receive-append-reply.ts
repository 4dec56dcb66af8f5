import { attemptStartOf } from './attempt-start.js';
import { advanceCommitIndex } from './commit.js';
import { updateFollowerLastContact } from './follower-contact.js';
import type { ReplyInput } from './messages.js';
import type { LeaderVolatileState } from './node.js';
import { reportIfCommitWithheld } from './reports/commit.js';
import {
  reportAppendAcknowledged,
  reportNextIndexLowered,
  reportRejectionIgnored,
} from './reports/leader.js';
import { advanceFollowerProgress, lowerNextIndex, sendEntries } from './send-entries.js';
import { sendSnapshotIfNeeded } from './snapshots.js';
import type { StepContext } from './step-context.js';
import { adoptNewerReplyTerm, checkReplyIsCurrent } from './term-and-role-changes.js';

type AppendReplyInput = ReplyInput<'/append_entries'>;

/** Handles a follower's reply to AppendEntries (Leaders 3). */
export function receiveAppendReply(ctx: StepContext, reply: AppendReplyInput): void {
  const { from, body } = reply;

  // All servers 2: a higher term makes the leader step down.
  if (adoptNewerReplyTerm(ctx, body.term, '/append_entries')) return;

  // Ignore the reply to a request from an earlier term.
  if (!checkReplyIsCurrent(ctx, reply)) return;

  // [capability: check-quorum, read-index, learners]
  updateFollowerLastContact(ctx, reply);

  // The leader may have stepped down, or removed the follower, while the reply was in flight.
  const { leadership, log } = ctx.node;
  const oldNextIndex = leadership?.nextIndex[from];
  if (leadership === null || oldNextIndex === undefined) return;

  // Leaders 3: record a success, or retry from an earlier entry after a rejection.
  // [bug hook] `isSuccess` returns `body.success` in correct Raft.
  // [capability: snapshots] Without a snapshot, `log.start` is 0, so nextIndex is always above it.
  if (ctx.rules.isSuccess(body)) handleSuccess(ctx, leadership, reply, oldNextIndex);
  else if (oldNextIndex > log.start) handleRejection(ctx, leadership, reply);

  // [capability: snapshots]
  sendSnapshotIfNeeded(ctx, from, reply.sentAt);
}

/** Records the entries that the follower has confirmed, commits what it can, and sends the next entries. */
function handleSuccess(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  reply: AppendReplyInput,
  oldNextIndex: number,
): void {
  const { node, rules } = ctx;
  const { from: follower, request } = reply;
  const oldMatchIndex = leadership.matchIndex[follower] ?? 0;

  // Leaders 3, on success: update the follower's matchIndex and nextIndex.
  // Replies can be late or duplicated, so matchIndex never decreases.
  const confirmed = rules.matchAfter(request);
  const matchIndex = Math.max(oldMatchIndex, confirmed);
  reportAppendAcknowledged(ctx, reply, confirmed, oldMatchIndex, matchIndex);
  // nextIndex depends on the request and not on matchIndex, so a follower that has lost entries gets them again.
  const nextIndex = Math.max(oldNextIndex, confirmed + 1);
  if (matchIndex === oldMatchIndex && nextIndex === oldNextIndex) return;
  advanceFollowerProgress(ctx, leadership, follower, nextIndex, matchIndex);

  // Leaders 4: a majority may now have an entry that is not committed yet.
  advanceCommitIndex(ctx);
  if (matchIndex > oldMatchIndex) reportIfCommitWithheld(ctx, matchIndex, follower);

  // Leaders 3: keep sending while the follower lacks entries.
  if (nextIndex <= node.log.length) sendEntries(ctx, [follower]);
}

/** Retries from an earlier entry after the follower's consistency check has failed. */
function handleRejection(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  reply: AppendReplyInput,
): void {
  const { node, rules } = ctx;
  const { from: follower, request, sentAt, body } = reply;
  const oldNextIndex = leadership.nextIndex[follower] ?? 1;

  // Ignore a late or duplicated rejection, which is not about the entries that were sent last.
  const since = attemptStartOf(leadership, reply);
  if (rules.isLateRejection(request, sentAt, oldNextIndex, since))
    return reportRejectionIgnored(ctx, follower, request.prevLogIndex);

  // Leaders 3, on failure: lower nextIndex and try again (§5.3).
  const nextIndex = rules.nextIndexAfterRejection(request, body, node.log);
  if (nextIndex === oldNextIndex) return;
  reportNextIndexLowered(ctx, follower, oldNextIndex, nextIndex, body);
  lowerNextIndex(ctx, leadership, follower, nextIndex);
  sendEntries(ctx, [follower]);
}
