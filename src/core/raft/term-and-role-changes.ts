import type { AppendEntries, RpcPath } from './messages.js';
import { roleOf, type NodeId } from './node.js';
import type { StepContext } from './step-context.js';

/** The highest term accepted from files and messages. Anything higher would leave no number for the next term. */
export const MAX_TERM = 2 ** 48;

/**
 * §5.1, All servers 2: a node that learns of a higher term adopts it, becomes a follower, and can vote again. Only a
 * leader gets a new election timer. If others reset theirs, a candidate that cannot win could keep them from ever
 * starting an election.
 */
export function adoptNewerTerm(ctx: StepContext, term: number): void {
  const { node, rules } = ctx;
  if (!rules.isNewer(term, node.currentTerm)) return;
  ctx.emit({
    kind: 'term-adopted',
    rule: 'all-servers-2',
    node: node.id,
    from: node.currentTerm,
    to: term,
    role: roleOf(node),
  });
  const follower = ctx.editNode();
  follower.currentTerm = term;
  follower.votedFor = null;
  follower.leaderId = null;
  ctx.startElectionTimer();
  follower.candidacy = null;
  clearLeaderState(ctx);
}

/** §5.1: adopts a higher term from a reply. Returns true if it did; the caller then ignores the reply. */
export function adoptNewerReplyTerm(ctx: StepContext, term: number, path: RpcPath): boolean {
  const isNewer = ctx.rules.replyHasNewerTerm(term, ctx.node.currentTerm, path);
  if (isNewer) adoptNewerTerm(ctx, term);
  return isNewer;
}

/** Figure 2, "Reinitialized after election": a leader that steps down forgets its followers' progress. */
export function clearLeaderState(ctx: StepContext): void {
  const node = ctx.editNode();
  if (node.leadership === null) return;
  emitAbandonedWork(ctx);
  for (const { call, command } of node.leadership.beyond?.reads ?? []) {
    ctx.resolveRead({ call, command, readIndex: null });
  }
  node.rememberedMatch = ctx.rules.matchIndexAfterStepDown(node.leadership.matchIndex);
  node.log = ctx.rules.logAfterStepDown(node.log, node.commitIndex);
  node.leadership = null;
}

/** A catch-up, and a transfer before its TimeoutNow, exist only in the leader's memory. The next leader knows of neither. */
function emitAbandonedWork(ctx: StepContext): void {
  const { id: node, leadership } = ctx.node;
  const { transfer, catchUp } = leadership?.beyond ?? {};
  if (transfer?.isTold === false) {
    const { to, since } = transfer;
    const waited = ctx.time.now - since;
    ctx.emit({ kind: 'transfer-given-up', rule: 'transfer', node, to, waited, stepsDown: true });
  }
  if (catchUp !== undefined) {
    const { learners, round: rounds } = catchUp;
    ctx.emit({
      kind: 'catch-up-failed',
      rule: 'learners',
      node,
      reason: 'stepped-down',
      learners,
      rounds,
    });
  }
}

/**
 * Followers 1, Candidates 3: an AppendEntries in the current term comes from its leader, so a candidate becomes a
 * follower.
 */
export function acceptLeader(ctx: StepContext, request: Pick<AppendEntries, 'leaderId'>): void {
  const { leaderId: leader } = request;
  const { rules } = ctx;
  const node = ctx.editNode();
  ctx.startElectionTimer();
  node.leaderHeardAt = ctx.time.now;
  if (node.leaderId === leader && roleOf(node) === 'follower') return;
  ctx.emit({
    kind: 'leader-recognised',
    rule: node.candidacy === null ? 'followers-1' : 'candidates-3',
    node: node.id,
    leader,
    term: node.currentTerm,
    ...('lastIncludedIndex' in request && { bySnapshot: true }),
  });
  if (node.candidacy !== null) node.votedFor = rules.voteAfterYielding(node.votedFor);
  node.leaderId = leader;
  node.candidacy = null;
  clearLeaderState(ctx);
}

/** Followers 2: a message from the current leader resets the election timer. A leader has none. */
export function resetTimerOnAppend(ctx: StepContext, request: AppendEntries): void {
  const { electionTimer, currentTerm } = ctx.node;
  if (electionTimer === null || !ctx.rules.appendRestartsTimer(request, currentTerm)) return;
  ctx.editNode().electionTimer = ctx.newElectionTimer();
}

/** D§B.2, DropStaleResponse: a reply only counts in the term in which its request was sent. Emits a fact if it does not count. */
export function checkReplyIsCurrent(
  ctx: StepContext,
  from: NodeId,
  path: RpcPath,
  requestTerm: number,
): boolean {
  const { node, rules } = ctx;
  if (rules.isCurrentReply(requestTerm, node.currentTerm, path)) return true;
  ctx.emit({
    kind: 'reply-ignored',
    rule: 'stale-reply',
    reason: 'older-term',
    node: node.id,
    from,
    requestTerm,
    currentTerm: node.currentTerm,
  });
  return false;
}
