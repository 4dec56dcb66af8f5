import type { ReplyInput } from '../messages.js';
import { isPreCandidate, msSinceTimerReset, type Candidacy, type NodeId } from '../node.js';
import { followersOf, hasQuorum, tallyQuorum, voterSetsOf } from '../quorum.js';
import type { StepContext } from '../step-context.js';

/** What starts an election. In Figure 2, it is always a timeout. */
export type ElectionCause = 'timeout' | 'pre-vote' | 'transfer';

/** Reports a new election. Call it before the term and the timer change. */
export function reportElectionStarted(
  ctx: StepContext,
  cause: ElectionCause,
  term: number,
  voters: readonly NodeId[],
): void {
  const { node } = ctx;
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
}

export function reportVotesRequestedAgain(
  ctx: StepContext,
  candidacy: Candidacy,
  silent: readonly NodeId[],
): void {
  const { node } = ctx;
  ctx.emit({
    kind: 'votes-requested-again',
    rule: 'retry-rpc',
    node: node.id,
    term: candidacy.term,
    from: silent,
    ...(isPreCandidate(node) && { isPreVote: true }),
  });
}

/** Reports a voter's reply, given the candidacy before and after the reply was counted. */
export function reportVoteCounted(
  ctx: StepContext,
  { from: voter, request, body }: ReplyInput<'/request_vote'>,
  before: Candidacy,
  after: Candidacy,
): void {
  const { node } = ctx;
  const { granted, refused } = before;
  const { count, needed, joint } = tallyQuorum(node, after.granted);
  const fact = {
    kind: 'vote-counted',
    rule: 'candidates-2',
    node: node.id,
    voter,
    granted: body.voteGranted,
    term: node.currentTerm,
    votes: count,
    needed,
    ...joint,
    again: (body.voteGranted ? granted : refused).includes(voter),
  } as const;
  if (request.term !== node.currentTerm) {
    ctx.emit({ ...fact, despite: { requestTerm: request.term } });
  } else if (granted.includes(voter) && after.granted.length > granted.length) {
    ctx.emit({ ...fact, despite: 'twice' });
  } else ctx.emit(fact);
}

/** Reports that the candidate has won. Call it before the node becomes the leader. */
export function reportElected(
  ctx: StepContext,
  granted: readonly NodeId[],
  voteTerm: number,
): void {
  const { node } = ctx;
  const { count, size, joint } = tallyQuorum(node, granted);
  const fact = {
    kind: 'became-leader',
    rule: 'candidates-2',
    node: node.id,
    term: node.currentTerm,
    votes: count,
    clusterSize: size,
    ...joint,
    remembers: followersOf(node).some((peer) => ctx.rules.firstMatchIndex(node, peer) > 0),
    ...(node.candidacy?.isTransfer && { byTransfer: true as const }),
  } as const;
  if (!hasQuorum(voterSetsOf(node), [...new Set(granted)]))
    ctx.emit({ ...fact, despite: 'too-few' });
  else if (voteTerm < node.currentTerm) ctx.emit({ ...fact, despite: 'late-vote' });
  else ctx.emit(fact);
}
