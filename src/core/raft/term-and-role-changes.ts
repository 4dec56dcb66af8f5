import type { AppendEntries, ReplyInput, RpcPath } from './messages.js';
import { roleOf } from './node.js';
import {
  reportAbandonedWork,
  reportLeaderAccepted,
  reportReplyIgnored,
  reportTermAdopted,
} from './reports/term-and-role-changes.js';
import type { StepContext } from './step-context.js';

/** The highest term accepted from files and messages. Anything higher would leave no number for the next term. */
export const MAX_TERM = 2 ** 48;

/** Adopts a request's term if it is higher than the node's own (All servers 2, §5.1). */
export function adoptNewerTerm(ctx: StepContext, term: number): void {
  if (ctx.rules.isNewer(term, ctx.node.currentTerm)) adoptTerm(ctx, term);
}

/** Moves the node to a term, and makes it a follower. */
function adoptTerm(ctx: StepContext, term: number): void {
  reportTermAdopted(ctx, term);

  const follower = ctx.editNode();
  follower.currentTerm = term;
  follower.votedFor = null;
  follower.leaderId = null;
  // Only a former leader needs a new timer. If the others reset theirs, a candidate that cannot win could keep them
  // from ever starting an election.
  ctx.startElectionTimer();
  // Convert to follower. Roles are not stored: a node without `candidacy` or `leadership` is a follower.
  follower.candidacy = null;
  clearLeaderState(ctx);
}

/** Adopts a higher term from a reply (§5.1). Returns true if it did; the caller then ignores the reply. */
export function adoptNewerReplyTerm(ctx: StepContext, term: number, path: RpcPath): boolean {
  const isNewer = ctx.rules.replyHasNewerTerm(term, ctx.node.currentTerm, path);
  if (isNewer) adoptTerm(ctx, term);
  return isNewer;
}

/**
 * Returns true if a reply belongs to a request from the current term. Otherwise, it reports that the reply is ignored
 * (DropStaleResponse in D§B.2).
 */
export function checkReplyIsCurrent(
  ctx: StepContext,
  { from, path, request }: ReplyInput,
): boolean {
  const { node, rules } = ctx;
  if (rules.isCurrentReply(request.term, node.currentTerm, path)) return true;
  reportReplyIgnored(ctx, 'older-term', from, request.term);
  return false;
}

/** Resets the election timer if the request comes from the current leader (Followers 2). */
export function resetTimerOnAppend(ctx: StepContext, request: AppendEntries): void {
  const { electionTimer, currentTerm } = ctx.node;
  if (electionTimer === null || !ctx.rules.appendRestartsTimer(request, currentTerm)) return;
  ctx.editNode().electionTimer = ctx.newElectionTimer();
}

/** Records the sender as the leader of the current term. A candidate becomes its follower (Candidates 3). */
export function acceptLeader(ctx: StepContext, request: Pick<AppendEntries, 'leaderId'>): void {
  const { leaderId: leader } = request;
  const { rules } = ctx;
  const node = ctx.editNode();
  ctx.startElectionTimer();

  // [capability: pre-vote, check-quorum]
  node.leaderHeardAt = ctx.time.now;

  if (node.leaderId === leader && roleOf(node) === 'follower') return;
  reportLeaderAccepted(ctx, request);

  // [bug hook] Correct Raft keeps its vote.
  if (node.candidacy !== null) node.votedFor = rules.voteAfterYielding(node.votedFor);

  node.leaderId = leader;
  node.candidacy = null;
  clearLeaderState(ctx);
}

/** Discards the volatile state of a leader that steps down. Does nothing if the node is not the leader. */
export function clearLeaderState(ctx: StepContext): void {
  const node = ctx.editNode();
  if (node.leadership === null) return;
  reportAbandonedWork(ctx);

  // [capability: read-index] The reads that are still waiting fail.
  for (const { call, command } of node.leadership.beyond?.reads ?? []) {
    ctx.resolveRead({ call, command, readIndex: null });
  }

  // [bug hook] Correct Raft forgets matchIndex, and keeps its whole log.
  node.rememberedMatch = ctx.rules.matchIndexAfterStepDown(node.leadership.matchIndex);
  node.log = ctx.rules.logAfterStepDown(node.log, node.commitIndex);

  node.leadership = null;
}
