import { heardLeader } from './follower-contact.js';
import type { ReplyInput, RequestVote } from './messages.js';
import { isAsking, lastLogIndex, lastLogTerm, type RaftNode } from './node.js';
import { hasQuorum, otherVotersOf, tallyOf, votersOf } from './quorum.js';
import { askForVotes, startElection, waitedFor, winIfElected } from './request-vote.js';
import { heedReply } from './terms.js';
import type { Turn } from './step-context.js';

/** D§9.6: asks the others whether they would vote for this node in the next term, without starting that term. */
export function startPreVote(turn: Turn): void {
  const { node, rules } = turn;
  const term = node.currentTerm + 1;
  const voters = otherVotersOf(node, rules);
  turn.tell({
    kind: 'pre-vote-started',
    rule: 'pre-vote',
    node: node.id,
    term,
    currentTerm: node.currentTerm,
    waited: waitedFor(node.electionTimer, turn.at.now),
    asked: voters.length,
  });
  const candidate = turn.edit();
  // The leader has timed out, so clients should no longer be sent to it.
  candidate.leaderId = null;
  candidate.electionTimer = turn.electionTimer();
  candidate.candidacy = {
    term,
    granted: [node.id],
    refused: [],
    retryTimer: turn.heartbeatTimer(),
  };
  askForVotes(turn, voters);
  startIfSupported(turn);
}

/** PreVote RPC, receiver. Its term, vote and timer stay as they are. */
export function receivePreVote(turn: Turn, request: RequestVote): void {
  const { node, rules } = turn;
  const {
    term,
    candidateId: candidate,
    lastLogIndex: theirIndex,
    lastLogTerm: theirTerm,
  } = request;
  const about = { rule: 'pre-vote', node: node.id, candidate, term } as const;
  const own = { index: lastLogIndex(node.log), term: lastLogTerm(node.log) };
  const ago = heardLeader(turn);
  const isUpToDate = rules.isUpToDate({ index: theirIndex, term: theirTerm }, own);
  const wouldVote = term > node.currentTerm && ago === null && isUpToDate;
  turn.reply = { term: node.currentTerm, voteGranted: wouldVote };
  if (wouldVote) {
    const resetsTimer = node.electionTimer !== null && rules.preVoteRestartsTimer();
    turn.tell({ kind: 'pre-vote-granted', ...about, ...(resetsTimer && { resetsTimer }) });
    if (resetsTimer) turn.edit().electionTimer = turn.electionTimer();
  } else if (term <= node.currentTerm) {
    const { currentTerm } = node;
    turn.tell({ kind: 'pre-vote-refused', reason: 'stale-term', ...about, currentTerm });
  } else if (ago !== null) {
    turn.tell({
      kind: 'pre-vote-refused',
      reason: 'has-leader',
      ...about,
      leader: leaderOf(node),
      ago,
    });
  } else {
    turn.tell({
      kind: 'pre-vote-refused',
      reason: 'log-behind',
      ...about,
      lastLogIndex: theirIndex,
      lastLogTerm: theirTerm,
      ownLastLogIndex: own.index,
      ownLastLogTerm: own.term,
    });
  }
}

const leaderOf = ({ id, leadership, leaderId }: RaftNode) => (leadership === null ? leaderId : id);

/** PreVote RPC, the reply at the pre-candidate. */
export function receivePreVoteReply(turn: Turn, reply: ReplyInput<'/pre_vote'>): void {
  const { from: voter, request, body } = reply;
  if (heedReply(turn, body.term, '/pre_vote')) return;
  const { node, rules } = turn;
  const { candidacy } = node;
  const isOpen =
    candidacy !== null &&
    candidacy.term === request.term &&
    rules.isExpectedVoteReply(true, isAsking(node));
  if (!isOpen) {
    turn.tell({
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
  const list = body.voteGranted ? granted : refused;
  const added = list.includes(voter) ? list : [...list, voter];
  const counted = body.voteGranted ? { granted: added } : { refused: added };
  turn.edit().candidacy = { ...candidacy, ...counted };
  const { count, needed, joint } = tallyOf(node, counted.granted ?? granted);
  turn.tell({
    kind: 'pre-vote-counted',
    rule: 'pre-vote',
    node: node.id,
    voter,
    granted: body.voteGranted,
    term: candidacy.term,
    votes: count,
    needed,
    ...joint,
    ...(!isAsking(node) && { despite: 'as-vote' }),
  });
  // Only a bug lets a pre-vote count after the election has started.
  if (isAsking(turn.node)) startIfSupported(turn);
  else winIfElected(turn, body.term);
}

function startIfSupported(turn: Turn): void {
  const { node, rules } = turn;
  const { granted = [] } = node.candidacy ?? {};
  if (hasQuorum(votersOf(node, rules), granted, rules)) startElection(turn, 'pre-vote');
}
