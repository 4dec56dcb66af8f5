import type { RequestVote } from '../messages.js';
import { lastLogIndex, lastLogTerm, type RaftNode } from '../node.js';
import { FIGURE_2_RULES, isCandidateUpToDate } from '../rules.js';
import type { StepContext } from '../step-context.js';

/** The outcome of a RequestVote: the vote is granted, or the request is rejected for one of these reasons. */
export type VoteDecision =
  | 'granted'
  | 'stale-term'
  | 'not-a-voter'
  | 'already-voted'
  | 'log-behind';

/** Reports the outcome of a RequestVote. Call it before `votedFor` changes. */
export function reportVote(ctx: StepContext, request: RequestVote, decision: VoteDecision): void {
  const { node, rules } = ctx;
  const { term, candidateId: candidate } = request;
  const resetsTimer = node.electionTimer !== null && rules.voteRestartsTimer(false);
  const timerReset = resetsTimer ? ({ resetsTimer: true } as const) : {};
  const correctReason = whyCorrectRaftRejects(node, request);
  switch (decision) {
    case 'stale-term':
      return ctx.emit({
        kind: 'vote-refused',
        rule: 'request-vote-1',
        reason: 'stale-term',
        node: node.id,
        candidate,
        term,
        currentTerm: node.currentTerm,
        ...timerReset,
      });
    case 'not-a-voter':
      return ctx.emit({
        kind: 'vote-refused',
        reason: 'not-a-voter',
        rule: 'learners',
        node: node.id,
        candidate,
        term,
        ...timerReset,
      });
    case 'already-voted':
      return ctx.emit({
        kind: 'vote-refused',
        rule: 'request-vote-2',
        reason: 'already-voted',
        node: node.id,
        candidate,
        term,
        votedFor: node.votedFor ?? node.id,
        ...timerReset,
      });
    case 'log-behind': {
      const fact = {
        kind: 'vote-refused',
        rule: 'request-vote-2',
        reason: 'log-behind',
        node: node.id,
        candidate,
        term,
        lastLogIndex: request.lastLogIndex,
        lastLogTerm: request.lastLogTerm,
        ownLastLogIndex: lastLogIndex(node.log),
        ownLastLogTerm: lastLogTerm(node.log),
        ...(correctReason === 'already-voted' && { votedFor: node.votedFor ?? node.id }),
        ...timerReset,
      } as const;
      return ctx.emit(correctReason === null ? { ...fact, despite: 'up-to-date' } : fact);
    }
    case 'granted': {
      const fact = {
        kind: 'vote-granted',
        rule: 'request-vote-2',
        node: node.id,
        candidate,
        term,
        votedFor: node.votedFor,
        restartsTimer: node.electionTimer !== null && rules.voteRestartsTimer(true),
      } as const;
      return ctx.emit(correctReason === null ? fact : { ...fact, despite: correctReason });
    }
  }
}

/** Returns the reason why RequestVote 2 rejects this request in correct Raft, or null if it grants the vote. */
function whyCorrectRaftRejects(
  node: RaftNode,
  request: RequestVote,
): 'already-voted' | 'log-behind' | null {
  if (!FIGURE_2_RULES.mayVoteFor(node.votedFor, request.candidateId)) return 'already-voted';
  return isCandidateUpToDate(request, node, FIGURE_2_RULES) ? null : 'log-behind';
}
