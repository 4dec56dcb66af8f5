import type { RaftFact } from '../facts.js';
import type { AppendEntriesReply, ReplyInput } from '../messages.js';
import { lastLogIndex, termAt, type Log, type NodeId, type RaftNode } from '../node.js';
import { followersOf } from '../quorum.js';
import { FIGURE_2_RULES } from '../rules.js';
import type { StepContext } from '../step-context.js';

/** Reports the sending of heartbeats, unless the leader has no followers. */
export function reportHeartbeat(ctx: StepContext): void {
  const { id, currentTerm } = ctx.node;
  if (followersOf(ctx.node).length > 0)
    ctx.emit({ kind: 'heartbeat-sent', rule: 'leaders-1', node: id, term: currentTerm });
}

/** Reports that the node rejects a command, because it is not the leader or is handing over to `successor`. */
export function reportCommandRejected(ctx: StepContext, command: string, successor?: NodeId): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'not-leader',
    rule: 'client-to-leader',
    node: node.id,
    leader: node.leaderId,
    command,
    ...(successor !== undefined && { successor }),
  });
}

/** Reports the leader's last entry, which it has just sent to `sent` followers. */
export function reportEntryStored(
  ctx: StepContext,
  rule: 'leaders-2' | 'no-op' | 'members',
  sent: number,
): void {
  const { id, log, currentTerm, leadership } = ctx.node;
  const index = lastLogIndex(log);
  const { term, command } = log.at(index);
  const others = followersOf(ctx.node).length;
  const fullRequests = ctx.sends
    .slice(ctx.sends.length - sent)
    .filter(
      ({ body }) => 'entries' in body && body.prevLogIndex + body.entries.length < index,
    ).length;
  const fact = {
    kind: 'entry-stored',
    rule,
    node: id,
    index,
    term,
    command,
    sent,
    others,
    ...(fullRequests > 0 && { fullRequests }),
  } as const;
  const isCommandInTransfer = leadership?.beyond?.transfer != null && rule !== 'members';
  if (term !== currentTerm) ctx.emit({ ...fact, despite: 'other-term' });
  else if (isCommandInTransfer) ctx.emit({ ...fact, despite: 'transferring' });
  else ctx.emit(fact);
}

/** Reports a reply that confirms the entries up to `confirmed`. `before` is the previous matchIndex. */
export function reportAppendAcknowledged(
  ctx: StepContext,
  reply: ReplyInput<'/append_entries'>,
  confirmed: number,
  before: number,
  matchIndex: number,
): void {
  const { node } = ctx;
  const fact = {
    kind: 'append-acknowledged',
    rule: 'leaders-3',
    node: node.id,
    follower: reply.from,
    matchIndex,
    before,
    ...(confirmed < before && { confirmed }),
  } as const;
  const despite = whyNotAcknowledgement(node, reply, confirmed);
  ctx.emit(despite === null ? fact : { ...fact, despite });
}

type AcknowledgedFact = Extract<RaftFact, { kind: 'append-acknowledged' }>;

/** Returns the reason why correct Raft would not count this reply as confirming an index, or null if it would. */
function whyNotAcknowledgement(
  { currentTerm }: RaftNode,
  { request, body }: ReplyInput<'/append_entries'>,
  confirmed: number,
): NonNullable<AcknowledgedFact['despite']> | null {
  if (!body.success) return 'refused';
  if (request.term !== currentTerm) return 'older-term';
  const vouched = FIGURE_2_RULES.matchAfter(request);
  return vouched === confirmed ? null : { vouched };
}

export function reportRejectionIgnored(
  ctx: StepContext,
  follower: NodeId,
  prevLogIndex: number,
): void {
  ctx.emit({
    kind: 'rejection-ignored',
    rule: 'leaders-3',
    node: ctx.node.id,
    follower,
    prevLogIndex,
  });
}

export function reportNextIndexLowered(
  ctx: StepContext,
  follower: NodeId,
  before: number,
  nextIndex: number,
  rejection: AppendEntriesReply,
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'next-index-lowered',
    rule: 'leaders-3',
    node: node.id,
    follower,
    nextIndex,
    before,
    ...(nextIndex <= node.log.start && { snapshot: node.log.start }),
    ...hintBehind(nextIndex, rejection, node.log),
  });
}

/**
 * Returns the case of fast log repair that leads from a rejection to `nextIndex`. Returns null if none does, because the
 * rejection has no hint, or because a snapshot or an edited rule has decided instead.
 */
function hintBehind(nextIndex: number, rejection: AppendEntriesReply, log: Log) {
  const { lastLogIndex: followerLength, conflictTerm, conflictIndex } = rejection;
  if (followerLength === nextIndex - 1) return { hint: 'length' } as const;
  if (conflictTerm === undefined) return null;
  let last = log.length;
  while (last >= log.start && termAt(log, last) !== conflictTerm) last--;
  if (last >= log.start)
    return last === nextIndex - 1 ? ({ hint: 'shared-term', conflictTerm } as const) : null;
  return conflictIndex === nextIndex ? ({ hint: 'missing-term', conflictTerm } as const) : null;
}
