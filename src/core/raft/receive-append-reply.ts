import { advanceCommitIndex, emitOldTermNotCommitted } from './commit.js';
import { updateFollowerLastContact } from './follower-contact.js';
import { sendSnapshotIfNeeded } from './snapshots.js';
import type { RaftFact } from './facts.js';
import type { ReplyInput } from './messages.js';
import type { LeaderVolatileState, RaftNode } from './node.js';
import { advanceFollowerProgress, lowerNextIndex, sendEntries } from './send-entries.js';
import { FIGURE_2_RULES } from './rules.js';
import { adoptNewerReplyTerm, checkReplyIsCurrent } from './term-and-role-changes.js';
import type { StepContext } from './step-context.js';

type AppendReplyInput = ReplyInput<'/append_entries'>;

/**
 * AppendEntries RPC, the reply at the leader (Leaders 3): sends the next missing entries, or retries from an earlier
 * index.
 */
export function receiveAppendReply(ctx: StepContext, reply: AppendReplyInput): void {
  const { from, request, body } = reply;
  if (adoptNewerReplyTerm(ctx, body.term, '/append_entries')) return;
  if (!checkReplyIsCurrent(ctx, from, '/append_entries', request.term)) return;
  updateFollowerLastContact(ctx, from, reply.sentAt);
  const { leadership, log } = ctx.node;
  const oldNextIndex = leadership?.nextIndex[from];
  // A server can be removed while its reply is in flight.
  if (leadership === null || oldNextIndex === undefined) return;
  if (ctx.rules.isSuccess(body)) handleSuccess(ctx, leadership, reply, oldNextIndex);
  else if (oldNextIndex > log.start) handleRejection(ctx, leadership, reply);
  sendSnapshotIfNeeded(ctx, from, reply.sentAt);
}

function handleSuccess(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  reply: AppendReplyInput,
  oldNextIndex: number,
): void {
  const { node, rules } = ctx;
  const { from: follower, request } = reply;
  const before = leadership.matchIndex[follower] ?? 0;
  // Replies can be late or duplicated, so matchIndex never decreases.
  const confirmed = rules.matchAfter(request, node.log);
  const matchIndex = Math.max(before, confirmed);
  const fact = {
    kind: 'append-acknowledged',
    rule: 'leaders-3',
    node: node.id,
    follower,
    matchIndex,
    before,
  } as const;
  const despite = whyNotAcknowledgement(node, reply, confirmed);
  ctx.emit(despite === null ? fact : { ...fact, despite });
  // Based on the request, not on matchIndex: a follower that lost confirmed entries then gets all of them again.
  const nextIndex = Math.max(oldNextIndex, confirmed + 1);
  if (matchIndex === before && nextIndex === oldNextIndex) return;
  advanceFollowerProgress(ctx, leadership, follower, nextIndex, matchIndex);
  if (matchIndex > node.commitIndex) {
    advanceCommitIndex(ctx);
    if (matchIndex > before && matchIndex > ctx.node.commitIndex)
      emitOldTermNotCommitted(ctx, matchIndex, follower);
  }
  if (nextIndex <= node.log.length) sendEntries(ctx, [follower]);
}

type AcknowledgedFact = Extract<RaftFact, { kind: 'append-acknowledged' }>;

/** The reason why correct Raft would not count this reply as confirming an index; null if it would. */
function whyNotAcknowledgement(
  { currentTerm, log }: RaftNode,
  { request, body }: AppendReplyInput,
  confirmed: number,
): NonNullable<AcknowledgedFact['despite']> | null {
  if (!body.success) return 'refused';
  if (request.term !== currentTerm) return 'older-term';
  const vouched = FIGURE_2_RULES.matchAfter(request, log);
  return vouched === confirmed ? null : { vouched };
}

/** Only a rejection of the latest entries counts; others are late or duplicated. */
function handleRejection(
  ctx: StepContext,
  leadership: LeaderVolatileState,
  { from: follower, request, sentAt, body }: AppendReplyInput,
): void {
  const { node, rules } = ctx;
  const before = leadership.nextIndex[follower] ?? 1;
  const since = leadership.sent[follower]?.since ?? 0;
  if (rules.isLateRejection(request, sentAt, before, since)) return;
  const nextIndex = rules.nextIndexAfterRejection(request, body, node.log);
  if (nextIndex === before) return;
  ctx.emit({
    kind: 'next-index-lowered',
    rule: 'leaders-3',
    node: node.id,
    follower,
    nextIndex,
    before,
    ...(nextIndex <= node.log.start && { snapshot: node.log.start }),
  });
  lowerNextIndex(ctx, leadership, follower, nextIndex);
  sendEntries(ctx, [follower]);
}
