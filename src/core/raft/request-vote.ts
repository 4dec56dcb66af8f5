import { isVoter } from './configuration.js';
import { heardLeader } from './follower-contact.js';
import { becomeLeader } from './leader.js';
import type { RequestVote, RequestVoteReply } from './messages.js';
import {
  configurationOf,
  isAsking,
  lastLogIndex,
  lastLogTerm,
  type NodeId,
  type Timer,
} from './node.js';
import { hasQuorum, otherVotersOf, tallyOf, votersOf } from './quorum.js';
import { figure2, type Rules } from './rules.js';
import { adoptTerm, heedReply, isCurrentReply } from './terms.js';
import type { Turn } from './step-context.js';

/** §5.2: after the election timeout, starts a new term, votes for itself and asks all others. */
export function startElection(turn: Turn, because: 'timeout' | 'pre-vote' | 'transfer'): void {
  const { node, rules } = turn;
  const term = rules.electionTerm(node.currentTerm);
  const voters = otherVotersOf(node, rules);
  const onTimeout = node.candidacy === null ? 'followers-2' : 'candidates-4';
  turn.tell({
    kind: 'election-started',
    rule: because === 'timeout' ? onTimeout : because,
    node: node.id,
    term,
    before: node.currentTerm,
    waited: waitedFor(node.electionTimer, turn.at.now),
    asked: voters.length,
  });
  const candidate = turn.edit();
  candidate.currentTerm = term;
  candidate.votedFor = node.id;
  candidate.leaderId = null;
  candidate.electionTimer = turn.electionTimer();
  candidate.candidacy = {
    term,
    granted: [node.id],
    refused: [],
    retryTimer: turn.heartbeatTimer(),
    ...(because === 'transfer' && { isTransfer: true }),
  };
  askForVotes(turn, voters);
  winIfElected(turn);
}

/** Time in ms since the timer was set; longer than its duration if the process was frozen. */
export function waitedFor(timer: Timer | null, now: number): number {
  return timer === null ? 0 : now - timer.deadline + timer.duration;
}

/** §5.1: asks voters again that have not replied. */
export function retryVotes(turn: Turn): void {
  const { node } = turn;
  const candidacy = node.candidacy;
  if (candidacy === null) return;
  turn.edit().candidacy = { ...candidacy, retryTimer: turn.heartbeatTimer() };
  const silent = otherVotersOf(node, turn.rules).filter(
    (peer) => !candidacy.granted.includes(peer) && !candidacy.refused.includes(peer),
  );
  if (silent.length === 0) return;
  turn.tell({
    kind: 'votes-requested-again',
    rule: 'retry-rpc',
    node: node.id,
    term: candidacy.term,
    from: silent,
    ...(isAsking(node) && { isPreVote: true }),
  });
  askForVotes(turn, silent);
}

/** Sends RequestVote for the term of the candidacy, or PreVote if the node is a pre-candidate (D§9.6). */
export function askForVotes(turn: Turn, voters: readonly NodeId[]): void {
  const { id, candidacy, log } = turn.node;
  if (candidacy === null) return;
  const body: RequestVote = {
    term: candidacy.term,
    candidateId: id,
    lastLogIndex: lastLogIndex(log),
    lastLogTerm: lastLogTerm(log),
    ...(candidacy.isTransfer && { transfer: true }),
  };
  const path = isAsking(turn.node) ? '/pre_vote' : '/request_vote';
  for (const to of voters) turn.send({ to, path, body });
}

/** RequestVote RPC, receiver (Figure 2). */
export function receiveRequestVote(turn: Turn, request: RequestVote): void {
  if (ignoresCandidate(turn, request)) return;
  adoptTerm(turn, request.term);
  const voteGranted = grantsVote(turn, request);
  if (voteGranted) turn.edit().votedFor = request.candidateId;
  if (turn.node.electionTimer !== null && turn.rules.voteRestartsTimer(voteGranted)) {
    turn.edit().electionTimer = turn.electionTimer();
  }
  turn.reply = { term: turn.node.currentTerm, voteGranted };
}

/** D§4.2.3: a node that hears from a leader ignores candidates, so that a returning node cannot depose the leader. */
function ignoresCandidate(turn: Turn, { term, candidateId, transfer }: RequestVote): boolean {
  const { node, rules } = turn;
  // A node that has learned of the term in another way must not vote either, or it would break its leader's lease.
  const isUndecided = node.leaderId === null && node.votedFor === null;
  const isOpen = term > node.currentTerm || (term === node.currentTerm && isUndecided);
  if (!rules.ignoresCandidates() || transfer === true || !isOpen) return false;
  const ago = heardLeader(turn);
  if (ago === null) return false;
  turn.tell({
    kind: 'vote-refused',
    rule: 'check-quorum',
    reason: 'has-leader',
    node: node.id,
    candidate: candidateId,
    term,
    leader: node.leadership === null ? node.leaderId : node.id,
    ago,
    ...(rules.adoptsIgnoredTerm() && term > node.currentTerm && { despite: 'adopts-term' }),
  });
  if (rules.adoptsIgnoredTerm()) adoptTerm(turn, term);
  turn.reply = { term: turn.node.currentTerm, voteGranted: false };
  return true;
}

function grantsVote(turn: Turn, request: RequestVote): boolean {
  const { node, rules } = turn;
  const { term, candidateId: candidate } = request;
  const resets = node.electionTimer !== null && rules.voteRestartsTimer(false);
  const wrongly = resets ? ({ resetsTimer: true } as const) : {};
  if (rules.isStale(term, node.currentTerm)) {
    turn.tell({
      kind: 'vote-refused',
      rule: 'request-vote-1',
      reason: 'stale-term',
      node: node.id,
      candidate,
      term,
      currentTerm: node.currentTerm,
      ...wrongly,
    });
    return false;
  }
  const configuration = configurationOf(node);
  if (!rules.considersVote(isVoter(configuration, node.id), isVoter(configuration, candidate))) {
    const about = { rule: 'learners', node: node.id, candidate, term, ...wrongly } as const;
    turn.tell({ kind: 'vote-refused', reason: 'not-a-voter', ...about });
    return false;
  }
  const own = { index: lastLogIndex(node.log), term: lastLogTerm(node.log) };
  const theirs = { index: request.lastLogIndex, term: request.lastLogTerm };
  const objectionBy = (by: Rules) =>
    !by.mayVoteFor(node.votedFor, candidate)
      ? 'already-voted'
      : by.isUpToDate(theirs, own)
        ? null
        : 'log-behind';
  const objection = objectionBy(rules);
  const byPaper = objectionBy(figure2);
  if (objection === 'already-voted') {
    turn.tell({
      kind: 'vote-refused',
      rule: 'request-vote-2',
      reason: 'already-voted',
      node: node.id,
      candidate,
      term,
      votedFor: node.votedFor ?? node.id,
      ...wrongly,
    });
    return false;
  }
  if (objection === 'log-behind') {
    const fact = {
      kind: 'vote-refused',
      rule: 'request-vote-2',
      reason: 'log-behind',
      node: node.id,
      candidate,
      term,
      lastLogIndex: request.lastLogIndex,
      lastLogTerm: request.lastLogTerm,
      ownLastLogIndex: own.index,
      ownLastLogTerm: own.term,
      ...(byPaper === 'already-voted' && { votedFor: node.votedFor ?? node.id }),
      ...wrongly,
    } as const;
    turn.tell(byPaper === null ? { ...fact, despite: 'up-to-date' } : fact);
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
  turn.tell(byPaper === null ? fact : { ...fact, despite: byPaper });
  return true;
}

/** RequestVote RPC, the reply at the candidate. A vote that arrives after the election changes nothing. */
export function receiveVote(
  turn: Turn,
  voter: NodeId,
  request: RequestVote,
  reply: RequestVoteReply,
): void {
  if (heedReply(turn, reply.term, '/request_vote')) return;
  if (!isCurrentReply(turn, voter, '/request_vote', request.term)) return;
  const { node, rules } = turn;
  const { candidacy } = node;
  if (candidacy === null || !rules.isExpectedVoteReply(false, isAsking(node))) {
    turn.tell({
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
  const isOpen = !reply.voteGranted && (reply.term < request.term || refused.includes(voter));
  const counted = reply.voteGranted
    ? { ...candidacy, granted: rules.countVote(granted, voter) }
    : { ...candidacy, refused: isOpen ? refused : [...refused, voter] };
  turn.edit().candidacy = counted;
  const { count, needed, joint } = tallyOf(node, counted.granted);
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
    turn.tell({ ...fact, despite: { requestTerm: request.term } });
  } else if (granted.includes(voter) && counted.granted.length > granted.length) {
    turn.tell({ ...fact, despite: 'twice' });
  } else turn.tell(fact);
  winIfElected(turn, request.term);
}

/** §5.2, Candidates 2: a candidate with votes from a majority becomes leader. */
export function winIfElected(turn: Turn, voteTerm = turn.node.currentTerm): void {
  const { node, rules } = turn;
  const granted = node.candidacy?.granted ?? [];
  if (!hasQuorum(votersOf(node, rules), granted, rules)) return;
  const { count, size, joint } = tallyOf(node, granted);
  const fact = {
    kind: 'became-leader',
    rule: 'candidates-2',
    node: node.id,
    term: node.currentTerm,
    votes: count,
    clusterSize: size,
    ...joint,
    remembers: Object.values(node.rememberedMatch ?? {}).some((match) => match > 0),
  } as const;
  if (!hasQuorum(votersOf(node), [...new Set(granted)])) turn.tell({ ...fact, despite: 'too-few' });
  else if (voteTerm < node.currentTerm) turn.tell({ ...fact, despite: 'late-vote' });
  else turn.tell(fact);
  becomeLeader(turn);
}
