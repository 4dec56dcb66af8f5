import { becomeLeaderIfElected, sendVoteRequests, startElection } from './election.js';
import { knownLeaderOf, msSinceRecentLeader } from './follower-contact.js';
import type { ReplyInput, RequestVote } from './messages.js';
import { isPreCandidate, lastLogIndex, lastLogTerm, msSinceTimerReset } from './node.js';
import { hasQuorum, otherVotersOf, tallyQuorum, voterSetsOf } from './quorum.js';
import { FIGURE_2_RULES, isCandidateUpToDate } from './rules.js';
import type { StepContext } from './step-context.js';
import { adoptNewerReplyTerm } from './term-and-role-changes.js';

/** Asks the others whether they would vote for this node in the next term, without starting that term (D§9.6). */
export function startPreVote(ctx: StepContext): void {
  const { node, rules } = ctx;
  const term = node.currentTerm + 1;
  const voters = otherVotersOf(node, rules);
  ctx.emit({
    kind: 'pre-vote-started',
    rule: 'pre-vote',
    node: node.id,
    term,
    currentTerm: node.currentTerm,
    waited: msSinceTimerReset(node.electionTimer, ctx.time.now),
    asked: voters.length,
  });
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
  const { term, candidateId: candidate } = request;
  const common = { rule: 'pre-vote', node: node.id, candidate, term } as const;
  const ago = msSinceRecentLeader(ctx);
  const isUpToDate = isCandidateUpToDate(request, node.log, rules);
  const wouldVote = term > node.currentTerm && ago === null && isUpToDate;
  ctx.reply = { term: node.currentTerm, voteGranted: wouldVote };
  if (wouldVote) {
    // [bug hook] `resetsTimer` is always false in correct Raft.
    const resetsTimer = node.electionTimer !== null && rules.preVoteRestartsTimer();
    const hasLeader = msSinceRecentLeader(ctx, FIGURE_2_RULES) !== null;
    ctx.emit({
      kind: 'pre-vote-granted',
      ...common,
      ...(resetsTimer && { resetsTimer }),
      ...(hasLeader && { despite: 'has-leader' }),
    });
    if (resetsTimer) ctx.editNode().electionTimer = ctx.newElectionTimer();
  } else if (term <= node.currentTerm) {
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
  if (!isExpected) {
    ctx.emit({
      kind: 'reply-ignored',
      rule: 'pre-vote',
      reason: 'asked-already',
      node: node.id,
      from: voter,
      requestTerm: request.term,
      currentTerm: node.currentTerm,
    });
    return;
  }
  const { granted, refused } = candidacy;
  const voters = body.voteGranted ? granted : refused;
  const withVoter = voters.includes(voter) ? voters : [...voters, voter];
  const counted = body.voteGranted ? { granted: withVoter } : { refused: withVoter };
  ctx.editNode().candidacy = { ...candidacy, ...counted };
  const { count, needed, joint } = tallyQuorum(node, counted.granted ?? granted);
  ctx.emit({
    kind: 'pre-vote-counted',
    rule: 'pre-vote',
    node: node.id,
    voter,
    granted: body.voteGranted,
    term: candidacy.term,
    votes: count,
    needed,
    ...joint,
    ...(!isPreCandidate(node) && { despite: 'as-vote' }),
  });
  // [bug hook] Only a bug lets a pre-vote count after the election has started.
  if (isPreCandidate(ctx.node)) startElectionIfSupported(ctx);
  else becomeLeaderIfElected(ctx, body.term);
}

function startElectionIfSupported(ctx: StepContext): void {
  const { node, rules } = ctx;
  const { granted = [] } = node.candidacy ?? {};
  if (hasQuorum(voterSetsOf(node, rules), granted, rules)) startElection(ctx, 'pre-vote');
}
