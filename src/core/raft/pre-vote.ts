import { knownLeaderOf, msSinceRecentLeader } from './follower-contact.js';
import type { ReplyInput, RequestVote } from './messages.js';
import { isPreCandidate, lastLogIndex, lastLogTerm } from './node.js';
import { hasQuorum, otherVotersOf, tallyQuorum, voterSetsOf } from './quorum.js';
import {
  sendVoteRequests,
  startElection,
  msSinceTimerReset,
  becomeLeaderIfElected,
} from './election.js';
import { FIGURE_2_RULES } from './rules.js';
import { adoptNewerReplyTerm } from './term-and-role-changes.js';
import type { StepContext } from './step-context.js';

/** D§9.6: asks the others whether they would vote for this node in the next term, without starting that term. */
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

/** PreVote RPC, receiver. Its term, vote and timer stay as they are. */
export function receivePreVote(ctx: StepContext, request: RequestVote): void {
  const { node, rules } = ctx;
  const { term, candidateId: candidate } = request;
  const common = { rule: 'pre-vote', node: node.id, candidate, term } as const;
  const ownLastEntry = { index: lastLogIndex(node.log), term: lastLogTerm(node.log) };
  const candidateLastEntry = { index: request.lastLogIndex, term: request.lastLogTerm };
  const ago = msSinceRecentLeader(ctx);
  const isUpToDate = rules.isUpToDate(candidateLastEntry, ownLastEntry);
  const wouldVote = term > node.currentTerm && ago === null && isUpToDate;
  ctx.reply = { term: node.currentTerm, voteGranted: wouldVote };
  if (wouldVote) {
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
      ownLastLogIndex: ownLastEntry.index,
      ownLastLogTerm: ownLastEntry.term,
    });
  }
}

/** PreVote RPC, the reply at the pre-candidate. */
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
  // Only a bug lets a pre-vote count after the election has started.
  if (isPreCandidate(ctx.node)) startElectionIfSupported(ctx);
  else becomeLeaderIfElected(ctx, body.term);
}

function startElectionIfSupported(ctx: StepContext): void {
  const { node, rules } = ctx;
  const { granted = [] } = node.candidacy ?? {};
  if (hasQuorum(voterSetsOf(node, rules), granted, rules)) startElection(ctx, 'pre-vote');
}
