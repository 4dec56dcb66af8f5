import { knownLeaderOf, msSinceRecentLeader } from '../follower-contact.js';
import type { ReplyInput, RequestVote } from '../messages.js';
import {
  isPreCandidate,
  lastLogIndex,
  lastLogTerm,
  msSinceTimerReset,
  type NodeId,
} from '../node.js';
import { tallyQuorum } from '../quorum.js';
import { FIGURE_2_RULES } from '../rules.js';
import type { StepContext } from '../step-context.js';

/** Reports a new pre-vote. Call it before the timer changes. */
export function reportPreVoteStarted(
  ctx: StepContext,
  term: number,
  voters: readonly NodeId[],
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'pre-vote-started',
    rule: 'pre-vote',
    node: node.id,
    term,
    currentTerm: node.currentTerm,
    waited: msSinceTimerReset(node.electionTimer, ctx.time.now),
    asked: voters.length,
  });
}

export function reportPreVoteGranted(
  ctx: StepContext,
  { term, candidateId: candidate }: RequestVote,
  resetsTimer: boolean,
): void {
  const hasLeader = msSinceRecentLeader(ctx, FIGURE_2_RULES) !== null;
  ctx.emit({
    kind: 'pre-vote-granted',
    rule: 'pre-vote',
    node: ctx.node.id,
    candidate,
    term,
    ...(resetsTimer && { resetsTimer }),
    ...(hasLeader && { despite: 'has-leader' }),
  });
}

/** Reports a refused pre-vote, with the first reason that applies. */
export function reportPreVoteRefused(ctx: StepContext, request: RequestVote): void {
  const { node } = ctx;
  const { term, candidateId: candidate } = request;
  const common = { rule: 'pre-vote', node: node.id, candidate, term } as const;
  const ago = msSinceRecentLeader(ctx);
  if (term <= node.currentTerm) {
    const { currentTerm } = node;
    ctx.emit({ kind: 'pre-vote-refused', reason: 'stale-term', ...common, currentTerm });
  } else if (ago !== null) {
    const leader = knownLeaderOf(node);
    ctx.emit({ kind: 'pre-vote-refused', reason: 'has-leader', ...common, leader, ago });
  } else {
    ctx.emit({
      kind: 'pre-vote-refused',
      reason: 'log-behind',
      ...common,
      lastLogIndex: request.lastLogIndex,
      lastLogTerm: request.lastLogTerm,
      ownLastLogIndex: lastLogIndex(node.log),
      ownLastLogTerm: lastLogTerm(node.log),
    });
  }
}

/** Reports a reply to a pre-vote that has already ended. */
export function reportPreVoteReplyIgnored(
  ctx: StepContext,
  { from: voter, request }: ReplyInput<'/pre_vote'>,
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'reply-ignored',
    rule: 'pre-vote',
    reason: 'asked-already',
    node: node.id,
    from: voter,
    requestTerm: request.term,
    currentTerm: node.currentTerm,
  });
}

/** Reports a reply to PreVote. Call it after the reply has been counted. */
export function reportPreVoteCounted(
  ctx: StepContext,
  { from: voter, request, body }: ReplyInput<'/pre_vote'>,
): void {
  const { node } = ctx;
  const { count, needed, joint } = tallyQuorum(node, node.candidacy?.granted ?? []);
  ctx.emit({
    kind: 'pre-vote-counted',
    rule: 'pre-vote',
    node: node.id,
    voter,
    granted: body.voteGranted,
    term: request.term,
    votes: count,
    needed,
    ...joint,
    ...(!isPreCandidate(node) && { despite: 'as-vote' }),
  });
}
