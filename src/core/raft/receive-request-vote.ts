import { tryIgnoreCandidate } from './check-quorum.js';
import { isVoter } from './configuration.js';
import type { RequestVote } from './messages.js';
import { configurationOf } from './node.js';
import { reportVote, type VoteDecision } from './reports/request-vote.js';
import { isCandidateUpToDate } from './rules.js';
import type { StepContext } from './step-context.js';
import { adoptNewerTerm } from './term-and-role-changes.js';

/** Handles a RequestVote RPC (Figure 2, "Receiver implementation"). */
export function receiveRequestVote(ctx: StepContext, request: RequestVote): void {
  // [capability: check-quorum] A node that still hears from a leader ignores candidates.
  if (tryIgnoreCandidate(ctx, request)) return;

  // All servers 2: adopt a higher term before looking at the request.
  adoptNewerTerm(ctx, request.term);

  const decision = decideVote(ctx, request);
  reportVote(ctx, request, decision);
  const voteGranted = decision === 'granted';

  // Followers 2: granting a vote resets the election timer.
  if (ctx.node.electionTimer !== null && ctx.rules.voteRestartsTimer(voteGranted)) {
    ctx.editNode().electionTimer = ctx.newElectionTimer();
  }

  // The vote is stored last, so that an edited rule for the timer still sees the earlier vote.
  if (voteGranted) ctx.editNode().votedFor = request.candidateId;
  ctx.reply = { term: ctx.node.currentTerm, voteGranted };
}

/** Returns 'granted', or the reason for rejecting the request. */
function decideVote({ node, rules }: StepContext, request: RequestVote): VoteDecision {
  const { term, candidateId } = request;

  // RequestVote 1: reject a request from an earlier term (§5.1).
  if (rules.isStale(term, node.currentTerm)) return 'stale-term';

  // [bug hook] Correct Raft considers every request, whichever servers it believes to be voters.
  const members = configurationOf(node);
  if (!rules.considersVote(isVoter(members, node.id), isVoter(members, candidateId)))
    return 'not-a-voter';

  // RequestVote 2: grant the vote, unless another candidate has it (§5.2) or the candidate's log is behind (§5.4).
  if (!rules.mayVoteFor(node.votedFor, candidateId)) return 'already-voted';
  if (!isCandidateUpToDate(request, node, rules)) return 'log-behind';
  return 'granted';
}
