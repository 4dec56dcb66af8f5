import { becomeLeaderIfElected, sendVoteRequests, startElection } from './election.js';
import { msSinceRecentLeader } from './follower-contact.js';
import type { ReplyInput, RequestVote } from './messages.js';
import { isPreCandidate } from './node.js';
import { hasQuorum, otherVotersOf, voterSetsOf } from './quorum.js';
import {
  reportPreVoteCounted,
  reportPreVoteGranted,
  reportPreVoteRefused,
  reportPreVoteReplyIgnored,
  reportPreVoteStarted,
} from './reports/pre-vote.js';
import { isCandidateUpToDate } from './rules.js';
import type { StepContext } from './step-context.js';
import { adoptNewerReplyTerm } from './term-and-role-changes.js';

/** Asks the others whether they would vote for this node in the next term, without starting that term (D§9.6). */
export function startPreVote(ctx: StepContext): void {
  const { node, rules } = ctx;
  const term = node.currentTerm + 1;
  const voters = otherVotersOf(node, rules);
  reportPreVoteStarted(ctx, term, voters);
  const candidate = ctx.editNode();
  // The leader has timed out, so clients should no longer be sent to it.
  candidate.leaderId = null;
  candidate.electionTimer = ctx.newElectionTimer();
  candidate.candidacy = {
    term,
    granted: [node.id],
    refused: [],
    retryTimer: ctx.newHeartbeatTimer(),
  };
  sendVoteRequests(ctx, voters);
  startElectionIfSupported(ctx);
}

/** Handles a PreVote RPC, which does not change the receiver's term, vote or timer. */
export function receivePreVote(ctx: StepContext, request: RequestVote): void {
  const { node, rules } = ctx;
  const hasLeader = msSinceRecentLeader(ctx) !== null;
  const wouldVote =
    request.term > node.currentTerm && !hasLeader && isCandidateUpToDate(request, node, rules);
  ctx.reply = { term: node.currentTerm, voteGranted: wouldVote };
  if (!wouldVote) return reportPreVoteRefused(ctx, request);

  // [bug hook] `resetsTimer` is always false in correct Raft.
  const resetsTimer = node.electionTimer !== null && rules.preVoteRestartsTimer();
  reportPreVoteGranted(ctx, request, resetsTimer);
  if (resetsTimer) ctx.editNode().electionTimer = ctx.newElectionTimer();
}

/** Counts a reply to PreVote, and starts the election once a majority would vote for this node. */
export function receivePreVoteReply(ctx: StepContext, reply: ReplyInput<'/pre_vote'>): void {
  const { from: voter, request, body } = reply;
  if (adoptNewerReplyTerm(ctx, body.term, '/pre_vote')) return;
  const { node, rules } = ctx;
  const { candidacy } = node;
  const isExpected =
    candidacy !== null &&
    candidacy.term === request.term &&
    rules.isExpectedVoteReply(true, isPreCandidate(node));
  if (!isExpected) return reportPreVoteReplyIgnored(ctx, reply);
  const { granted, refused } = candidacy;
  const voters = body.voteGranted ? granted : refused;
  const withVoter = voters.includes(voter) ? voters : [...voters, voter];
  const counted = body.voteGranted ? { granted: withVoter } : { refused: withVoter };
  ctx.editNode().candidacy = { ...candidacy, ...counted };
  reportPreVoteCounted(ctx, reply);
  // [bug hook] Only a bug lets a pre-vote count after the election has started.
  if (isPreCandidate(ctx.node)) startElectionIfSupported(ctx);
  else becomeLeaderIfElected(ctx, body.term);
}

function startElectionIfSupported(ctx: StepContext): void {
  const { node, rules } = ctx;
  const { granted = [] } = node.candidacy ?? {};
  if (hasQuorum(voterSetsOf(node, rules), granted, rules)) startElection(ctx, 'pre-vote');
}
