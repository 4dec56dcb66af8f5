import { becomeLeader } from './leader.js';
import type { ReplyInput, RequestVote } from './messages.js';
import { isPreCandidate, lastLogIndex, lastLogTerm, type Candidacy, type NodeId } from './node.js';
import { hasQuorum, otherVotersOf, voterSetsOf } from './quorum.js';
import {
  reportElected,
  reportElectionStarted,
  reportVoteCounted,
  reportVotesRequestedAgain,
  type ElectionCause,
} from './reports/election.js';
import { reportReplyIgnored } from './reports/term-and-role-changes.js';
import type { Rules } from './rules.js';
import type { StepContext } from './step-context.js';
import { adoptNewerReplyTerm, checkReplyIsCurrent } from './term-and-role-changes.js';

/** Makes the node a candidate and starts an election (Candidates 1, §5.2). */
export function startElection(ctx: StepContext, cause: ElectionCause): void {
  const { node, rules } = ctx;
  const term = rules.electionTerm(node.currentTerm);
  const voters = otherVotersOf(node, rules);
  reportElectionStarted(ctx, cause, term, voters);

  // Candidates 1: move to the next term, vote for yourself, reset the election timer and ask the others for votes.
  const candidate = ctx.editNode();
  candidate.currentTerm = term;
  candidate.votedFor = node.id;
  candidate.leaderId = null;
  candidate.electionTimer = ctx.newElectionTimer();
  candidate.candidacy = {
    term,
    granted: [node.id],
    refused: [],
    retryTimer: ctx.newHeartbeatTimer(),
    // [capability: transfer]
    ...(cause === 'transfer' && { isTransfer: true }),
  };
  sendVoteRequests(ctx, voters);

  // In a cluster of one server, the candidate's own vote is a majority.
  becomeLeaderIfElected(ctx);
}

/** Sends RequestVote to each of these voters. */
export function sendVoteRequests(ctx: StepContext, voters: readonly NodeId[]): void {
  const { id, candidacy, log } = ctx.node;
  if (candidacy === null) return;
  const body: RequestVote = {
    term: candidacy.term,
    candidateId: id,
    lastLogIndex: lastLogIndex(log),
    lastLogTerm: lastLogTerm(log),
    // [capability: transfer]
    ...(candidacy.isTransfer && { transfer: true }),
  };
  // [capability: pre-vote] A pre-candidate sends the same fields as a PreVote (D§9.6).
  const path = isPreCandidate(ctx.node) ? '/pre_vote' : '/request_vote';
  for (const to of voters) ctx.send({ to, path, body });
}

/** Handles a voter's reply to RequestVote. */
export function receiveVoteReply(ctx: StepContext, reply: ReplyInput<'/request_vote'>): void {
  const { from: voter, path, request, body } = reply;

  // All servers 2: a higher term ends the candidacy.
  if (adoptNewerReplyTerm(ctx, body.term, path)) return;

  // Ignore a reply from an earlier election, or one that arrives after this election has ended.
  if (!checkReplyIsCurrent(ctx, reply)) return;
  const { node, rules } = ctx;
  const { candidacy } = node;
  // [capability: pre-vote] The election has also ended if the node is already collecting pre-votes for the next one.
  if (candidacy === null || !rules.isExpectedVoteReply(false, isPreCandidate(node))) {
    reportReplyIgnored(ctx, 'election-over', voter, request.term);
    return;
  }

  // Candidates 2: count the vote, and check for a majority.
  const counted = withVoteReply(candidacy, reply, rules);
  ctx.editNode().candidacy = counted;
  reportVoteCounted(ctx, reply, candidacy, counted);
  becomeLeaderIfElected(ctx, request.term);
}

/** Returns the candidacy with the voter added to `granted` or `refused`. */
function withVoteReply(
  candidacy: Candidacy,
  { from: voter, request, body }: ReplyInput<'/request_vote'>,
  rules: Rules,
): Candidacy {
  const { granted, refused } = candidacy;
  if (body.voteGranted) return { ...candidacy, granted: rules.countVote(granted, voter) };

  // [capability: check-quorum] A voter that ignored the request still has a lower term. It will be asked again.
  const wasIgnored = body.term < request.term;
  return {
    ...candidacy,
    refused: wasIgnored || refused.includes(voter) ? refused : [...refused, voter],
  };
}

/**
 * Makes the candidate the leader if a majority has voted for it (Candidates 2, §5.2). `voteTerm` is the term of the
 * latest vote, and is used only for the report.
 */
export function becomeLeaderIfElected(ctx: StepContext, voteTerm = ctx.node.currentTerm): void {
  const { node, rules } = ctx;
  const granted = node.candidacy?.granted ?? [];
  if (!hasQuorum(voterSetsOf(node, rules), granted, rules)) return;
  reportElected(ctx, granted, voteTerm);
  becomeLeader(ctx);
}

/** Sends the request again to the voters that have not replied (§5.1). */
export function retryVoteRequests(ctx: StepContext): void {
  const { node } = ctx;
  const candidacy = node.candidacy;
  if (candidacy === null) return;
  ctx.editNode().candidacy = { ...candidacy, retryTimer: ctx.newHeartbeatTimer() };
  const silent = otherVotersOf(node, ctx.rules).filter(
    (peer) => !candidacy.granted.includes(peer) && !candidacy.refused.includes(peer),
  );
  if (silent.length === 0) return;
  reportVotesRequestedAgain(ctx, candidacy, silent);
  sendVoteRequests(ctx, silent);
}
