import { isVoter } from './configuration.js';
import { knownLeaderOf, msSinceRecentLeader } from './follower-contact.js';
import { becomeLeader } from './leader.js';
import type { RequestVote, RequestVoteReply } from './messages.js';
import {
  configurationOf,
  isPreCandidate,
  lastLogIndex,
  lastLogTerm,
  type NodeId,
  type Timer,
} from './node.js';
import { hasQuorum, otherVotersOf, tallyQuorum, voterSetsOf } from './quorum.js';
import { FIGURE_2_RULES, type Rules } from './rules.js';
import {
  adoptNewerTerm,
  adoptNewerReplyTerm,
  checkReplyIsCurrent,
} from './term-and-role-changes.js';
import type { StepContext } from './step-context.js';

/** §5.2: after the election timeout, starts a new term, votes for itself and asks all others. */
export function startElection(ctx: StepContext, cause: 'timeout' | 'pre-vote' | 'transfer'): void {
  const { node, rules } = ctx;
  const term = rules.electionTerm(node.currentTerm);
  const voters = otherVotersOf(node, rules);
  const timeoutRule = node.candidacy === null ? 'followers-2' : 'candidates-4';
  ctx.emit({
    kind: 'election-started',
    rule: cause === 'timeout' ? timeoutRule : cause,
    node: node.id,
    term,
    before: node.currentTerm,
    waited: msSinceTimerReset(node.electionTimer, ctx.time.now),
    asked: voters.length,
  });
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
    ...(cause === 'transfer' && { isTransfer: true }),
  };
  sendVoteRequests(ctx, voters);
  becomeLeaderIfElected(ctx);
}

/** Time in ms since the timer was set; longer than its duration if the process was frozen. */
export function msSinceTimerReset(timer: Timer | null, now: number): number {
  return timer === null ? 0 : now - timer.deadline + timer.duration;
}

/** §5.1: asks voters again that have not replied. */
export function retryVoteRequests(ctx: StepContext): void {
  const { node } = ctx;
  const candidacy = node.candidacy;
  if (candidacy === null) return;
  ctx.editNode().candidacy = { ...candidacy, retryTimer: ctx.newHeartbeatTimer() };
  const silent = otherVotersOf(node, ctx.rules).filter(
    (peer) => !candidacy.granted.includes(peer) && !candidacy.refused.includes(peer),
  );
  if (silent.length === 0) return;
  ctx.emit({
    kind: 'votes-requested-again',
    rule: 'retry-rpc',
    node: node.id,
    term: candidacy.term,
    from: silent,
    ...(isPreCandidate(node) && { isPreVote: true }),
  });
  sendVoteRequests(ctx, silent);
}

/** Sends RequestVote for the term of the candidacy, or PreVote if the node is a pre-candidate (D§9.6). */
export function sendVoteRequests(ctx: StepContext, voters: readonly NodeId[]): void {
  const { id, candidacy, log } = ctx.node;
  if (candidacy === null) return;
  const body: RequestVote = {
    term: candidacy.term,
    candidateId: id,
    lastLogIndex: lastLogIndex(log),
    lastLogTerm: lastLogTerm(log),
    ...(candidacy.isTransfer && { transfer: true }),
  };
  const path = isPreCandidate(ctx.node) ? '/pre_vote' : '/request_vote';
  for (const to of voters) ctx.send({ to, path, body });
}

/** RequestVote RPC, receiver (Figure 2). */
export function receiveRequestVote(ctx: StepContext, request: RequestVote): void {
  if (tryIgnoreCandidate(ctx, request)) return;
  adoptNewerTerm(ctx, request.term);
  const voteGranted = decideVote(ctx, request);
  if (voteGranted) ctx.editNode().votedFor = request.candidateId;
  if (ctx.node.electionTimer !== null && ctx.rules.voteRestartsTimer(voteGranted)) {
    ctx.editNode().electionTimer = ctx.newElectionTimer();
  }
  ctx.reply = { term: ctx.node.currentTerm, voteGranted };
}

/** D§4.2.3: a node that hears from a leader ignores candidates, so that a returning node cannot depose the leader. */
function tryIgnoreCandidate(
  ctx: StepContext,
  { term, candidateId, transfer }: RequestVote,
): boolean {
  const { node, rules } = ctx;
  // A node that has learned of the term in another way must not vote either, or it would break its leader's lease.
  const isUndecided = node.leaderId === null && node.votedFor === null;
  const couldVote = term > node.currentTerm || (term === node.currentTerm && isUndecided);
  if (!rules.ignoresCandidates() || transfer === true || !couldVote) return false;
  const ago = msSinceRecentLeader(ctx);
  if (ago === null) return false;
  ctx.emit({
    kind: 'vote-refused',
    rule: 'check-quorum',
    reason: 'has-leader',
    node: node.id,
    candidate: candidateId,
    term,
    leader: knownLeaderOf(node),
    ago,
    ...(rules.adoptsIgnoredTerm() && term > node.currentTerm && { despite: 'adopts-term' }),
  });
  if (rules.adoptsIgnoredTerm()) adoptNewerTerm(ctx, term);
  ctx.reply = { term: ctx.node.currentTerm, voteGranted: false };
  return true;
}

function decideVote(ctx: StepContext, request: RequestVote): boolean {
  const { node, rules } = ctx;
  const { term, candidateId: candidate } = request;
  const resetsTimer = node.electionTimer !== null && rules.voteRestartsTimer(false);
  const timerReset = resetsTimer ? ({ resetsTimer: true } as const) : {};
  if (rules.isStale(term, node.currentTerm)) {
    ctx.emit({
      kind: 'vote-refused',
      rule: 'request-vote-1',
      reason: 'stale-term',
      node: node.id,
      candidate,
      term,
      currentTerm: node.currentTerm,
      ...timerReset,
    });
    return false;
  }
  const configuration = configurationOf(node);
  if (!rules.considersVote(isVoter(configuration, node.id), isVoter(configuration, candidate))) {
    const common = { rule: 'learners', node: node.id, candidate, term, ...timerReset } as const;
    ctx.emit({ kind: 'vote-refused', reason: 'not-a-voter', ...common });
    return false;
  }
  const ownLastEntry = { index: lastLogIndex(node.log), term: lastLogTerm(node.log) };
  const candidateLastEntry = { index: request.lastLogIndex, term: request.lastLogTerm };
  const rejectionReasonBy = (ruleSet: Rules) => {
    if (!ruleSet.mayVoteFor(node.votedFor, candidate)) return 'already-voted';
    return ruleSet.isUpToDate(candidateLastEntry, ownLastEntry) ? null : 'log-behind';
  };
  const reason = rejectionReasonBy(rules);
  const correctReason = rejectionReasonBy(FIGURE_2_RULES);
  if (reason === 'already-voted') {
    ctx.emit({
      kind: 'vote-refused',
      rule: 'request-vote-2',
      reason: 'already-voted',
      node: node.id,
      candidate,
      term,
      votedFor: node.votedFor ?? node.id,
      ...timerReset,
    });
    return false;
  }
  if (reason === 'log-behind') {
    const fact = {
      kind: 'vote-refused',
      rule: 'request-vote-2',
      reason: 'log-behind',
      node: node.id,
      candidate,
      term,
      lastLogIndex: request.lastLogIndex,
      lastLogTerm: request.lastLogTerm,
      ownLastLogIndex: ownLastEntry.index,
      ownLastLogTerm: ownLastEntry.term,
      ...(correctReason === 'already-voted' && { votedFor: node.votedFor ?? node.id }),
      ...timerReset,
    } as const;
    ctx.emit(correctReason === null ? { ...fact, despite: 'up-to-date' } : fact);
    return false;
  }
  const fact = {
    kind: 'vote-granted',
    rule: 'request-vote-2',
    node: node.id,
    candidate,
    term,
    votedFor: node.votedFor,
    restartsTimer: node.electionTimer !== null && rules.voteRestartsTimer(true),
  } as const;
  ctx.emit(correctReason === null ? fact : { ...fact, despite: correctReason });
  return true;
}

/** RequestVote RPC, the reply at the candidate. A vote that arrives after the election changes nothing. */
export function receiveVoteReply(
  ctx: StepContext,
  voter: NodeId,
  request: RequestVote,
  reply: RequestVoteReply,
): void {
  if (adoptNewerReplyTerm(ctx, reply.term, '/request_vote')) return;
  if (!checkReplyIsCurrent(ctx, voter, '/request_vote', request.term)) return;
  const { node, rules } = ctx;
  const { candidacy } = node;
  if (candidacy === null || !rules.isExpectedVoteReply(false, isPreCandidate(node))) {
    ctx.emit({
      kind: 'reply-ignored',
      rule: 'stale-reply',
      reason: 'election-over',
      node: node.id,
      from: voter,
      requestTerm: request.term,
      currentTerm: node.currentTerm,
    });
    return;
  }
  const { granted, refused } = candidacy;
  // A voter that ignored the request because of a leader has not adopted its term. It will be asked again.
  const skipsRejection =
    !reply.voteGranted && (reply.term < request.term || refused.includes(voter));
  const counted = reply.voteGranted
    ? { ...candidacy, granted: rules.countVote(granted, voter) }
    : { ...candidacy, refused: skipsRejection ? refused : [...refused, voter] };
  ctx.editNode().candidacy = counted;
  const { count, needed, joint } = tallyQuorum(node, counted.granted);
  const fact = {
    kind: 'vote-counted',
    rule: 'candidates-2',
    node: node.id,
    voter,
    granted: reply.voteGranted,
    term: node.currentTerm,
    votes: count,
    needed,
    ...joint,
    again: (reply.voteGranted ? granted : refused).includes(voter),
  } as const;
  if (request.term !== node.currentTerm) {
    ctx.emit({ ...fact, despite: { requestTerm: request.term } });
  } else if (granted.includes(voter) && counted.granted.length > granted.length) {
    ctx.emit({ ...fact, despite: 'twice' });
  } else ctx.emit(fact);
  becomeLeaderIfElected(ctx, request.term);
}

/** §5.2, Candidates 2: a candidate with votes from a majority becomes leader. */
export function becomeLeaderIfElected(ctx: StepContext, voteTerm = ctx.node.currentTerm): void {
  const { node, rules } = ctx;
  const granted = node.candidacy?.granted ?? [];
  if (!hasQuorum(voterSetsOf(node, rules), granted, rules)) return;
  const { count, size, joint } = tallyQuorum(node, granted);
  const fact = {
    kind: 'became-leader',
    rule: 'candidates-2',
    node: node.id,
    term: node.currentTerm,
    votes: count,
    clusterSize: size,
    ...joint,
    remembers: Object.values(node.rememberedMatch ?? {}).some((match) => match > 0),
    ...(node.candidacy?.isTransfer && { byTransfer: true as const }),
  } as const;
  if (!hasQuorum(voterSetsOf(node), [...new Set(granted)]))
    ctx.emit({ ...fact, despite: 'too-few' });
  else if (voteTerm < node.currentTerm) ctx.emit({ ...fact, despite: 'late-vote' });
  else ctx.emit(fact);
  becomeLeader(ctx);
}
