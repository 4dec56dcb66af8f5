import { hasFixedMembers, type NodeId } from '../raft/node.js';
import { hasQuorum, voterSetsOf, type VoterSets } from '../raft/quorum.js';
import { PersistentList } from '../util/persistent-list.js';
import type { Fact, FactOfKind } from '../simulation/facts.js';
import { findServer, initialLeaderOf, type World } from '../simulation/world.js';
import { hasVotedFor } from '../simulation/initial-leader.js';
import { nextCandidateReach, type CandidateReach } from './election-reach.js';

/** A voter's reply to a candidate. `granted` means given but not counted yet; it can still get lost. */
export interface Ballot {
  readonly voter: NodeId;
  readonly candidate: NodeId;
  readonly state: 'granted' | 'counted' | 'refused';
  readonly at: number;
}

export interface TermVotes {
  readonly term: number;
  readonly ballots: readonly Ballot[];
  readonly leader: NodeId | null;
  /** The nodes that were down at the last vote. Left out if there never were any. */
  readonly down?: readonly NodeId[];
  /** Whether each candidate could reach a majority. It is updated for as long as that server is a candidate. */
  readonly reach?: Readonly<Record<NodeId, CandidateReach>>;
  /** The voter sets that each candidate used. A candidate is omitted if all nodes are its voters. */
  readonly voters?: Readonly<Record<NodeId, VoterSets>>;
}

/** All votes by term, for terms with at least one candidate. */
export type VoteHistory = PersistentList<TermVotes>;

/**
 * Returns the vote history at the start of a run. It contains the initial leader's election if the disks still show a
 * majority of votes for it.
 */
export function initialVoteHistory(world: World): VoteHistory {
  const leader = initialLeaderOf(world);
  if (leader === undefined) return PersistentList.empty;
  const { id: candidate, currentTerm: term } = leader;
  const voters = world.servers.filter(({ node }) => hasVotedFor(node, leader)).map(({ id }) => id);
  if (!hasQuorum(voterSetsOf(leader), voters)) return PersistentList.empty;
  const ballots = voters.map((voter): Ballot => ({ voter, candidate, state: 'counted', at: 0 }));
  const votes = PersistentList.of<TermVotes>([{ term, ballots, leader: candidate }]);
  return withVoters(votes, { term, node: candidate }, world);
}

/** Updates the vote history with a fact about an election, which can add a vote or a winner. */
export function addFactToVoteHistory(
  votes: VoteHistory,
  fact: Fact,
  at: number,
  world?: World,
): VoteHistory {
  const added = addVote(votes, fact, at, world);
  const isVote = fact.kind === 'election-started' || fact.kind === 'vote-granted';
  if (world === undefined || !isVote) return added;
  const down = world.servers.filter(({ status }) => status === 'down').map(({ id }) => id);
  return updateTermVotes(added, fact.term, (termVotes) =>
    down.length === 0 && termVotes.down === undefined ? termVotes : { ...termVotes, down },
  );
}

/**
 * Records which servers the candidates of each undecided term can reach. Several terms can be undecided at once,
 * because servers that are cut off from each other count their terms separately.
 */
export function updateElectionReach(votes: VoteHistory, world: World): VoteHistory {
  const terms = new Set(world.servers.map(({ node }) => node.currentTerm));
  return [...terms].reduce((history, term) => {
    const before = findTermVotes(history, term);
    if (before?.leader !== null) return history;
    const after = withCurrentReach(before, world);
    return after === before ? history : updateTermVotes(history, term, () => after);
  }, votes);
}

function withCurrentReach(termVotes: TermVotes, world: World): TermVotes {
  let updated = termVotes;
  const inTerm = world.servers.filter(({ node }) => node.currentTerm === termVotes.term);
  for (const server of inTerm) {
    const before = termVotes.reach?.[server.id];
    const after = nextCandidateReach(world, server, before);
    if (after !== undefined && after !== before)
      updated = { ...updated, reach: { ...updated.reach, [server.id]: after } };
  }
  return updated;
}

function addVote(votes: VoteHistory, fact: Fact, at: number, world?: World): VoteHistory {
  switch (fact.kind) {
    case 'election-started': {
      const ballot: Ballot = { voter: fact.node, candidate: fact.node, state: 'counted', at };
      return addBallot(withVoters(votes, fact, world), fact.term, ballot);
    }
    case 'vote-granted':
    case 'vote-refused': {
      const state = fact.kind === 'vote-granted' ? 'granted' : 'refused';
      const { node: voter, candidate, term } = fact;
      return addBallot(votes, term, { voter, candidate, state, at });
    }
    case 'vote-counted': {
      const { voter, node: candidate, term, granted } = fact;
      return granted ? addBallot(votes, term, { voter, candidate, state: 'counted', at }) : votes;
    }
    case 'reply-ignored':
      // A vote counts as given even if it arrives after the election.
      return fact.reason === 'election-over'
        ? markVoteArrived(votes, fact.requestTerm, fact, at)
        : votes;
    case 'logged':
      return addLoggedVote(votes, fact, at);
    case 'became-leader':
      return updateTermVotes(votes, fact.term, (term) => ({ ...term, leader: fact.node }));
    default:
      return votes;
  }
}

function addLoggedVote(votes: VoteHistory, fact: FactOfKind<'logged'>, at: number): VoteHistory {
  const { node, act, term } = fact;
  if (term === undefined) return votes;
  const peer = fact.peer ?? node;
  const add = (voter: NodeId, candidate: NodeId, state: Ballot['state']) =>
    addBallot(votes, term, { voter, candidate, state, at });
  switch (act) {
    case 'candidate':
    case 'gets-vote':
      return add(peer, node, 'counted');
    case 'gets-rejection':
      return add(peer, node, 'refused');
    case 'grants':
      return add(node, peer, 'granted');
    case 'rejects':
      return add(node, peer, 'refused');
    case 'leader':
    case 'follows':
      return updateTermVotes(votes, term, (known) => ({ ...known, leader: peer }));
    default:
      return votes;
  }
}

function withVoters(
  votes: VoteHistory,
  { term, node: id }: { readonly term: number; readonly node: NodeId },
  world?: World,
): VoteHistory {
  const node = world && findServer(world, id)?.node;
  if (node === undefined || hasFixedMembers(node)) return votes;
  return updateTermVotes(votes, term, (termVotes) => ({
    ...termVotes,
    voters: { ...termVotes.voters, [id]: voterSetsOf(node) },
  }));
}

/** Records that a granted vote has reached its candidate. */
function markVoteArrived(
  votes: VoteHistory,
  term: number,
  { node: candidate, from: voter }: { readonly node: NodeId; readonly from: NodeId },
  at: number,
): VoteHistory {
  // Search from the end, because the term is almost always the latest.
  let i = votes.length;
  while (i > 0 && votes.at(i).term !== term) i--;
  const termVotes = i > 0 ? votes.at(i) : undefined;
  const granted = termVotes?.ballots.some(
    (ballot) =>
      ballot.voter === voter && ballot.candidate === candidate && ballot.state === 'granted',
  );
  return granted === true
    ? addBallot(votes, term, { voter, candidate, state: 'counted', at })
    : votes;
}

/**
 * Adds a ballot, replacing any earlier ballot from the same voter for the same candidate. If the earlier ballot was
 * already counted, it is kept instead. So is a vote whose voter refuses a repeated request in a later term.
 */
function addBallot(votes: VoteHistory, term: number, ballot: Ballot): VoteHistory {
  const isSamePair = (other: Ballot) =>
    other.voter === ballot.voter && other.candidate === ballot.candidate;
  return updateTermVotes(votes, term, (termVotes) => {
    const { ballots } = termVotes;
    const earlier = ballots.find(isSamePair)?.state;
    if (earlier === 'counted' || (earlier === 'granted' && ballot.state === 'refused'))
      return termVotes;
    return { ...termVotes, ballots: [...ballots.filter((other) => !isSamePair(other)), ballot] };
  });
}

/** Returns the position of the latest term that is not after `term`, or 0 if there is none. */
function positionAtOrBefore(votes: VoteHistory, term: number): number {
  let position = votes.length;
  while (position > 0 && votes.at(position).term > term) position--;
  return position;
}

/** Returns the votes of a term, or null if the term has had no candidate. */
export function findTermVotes(votes: VoteHistory, term: number): TermVotes | null {
  const position = positionAtOrBefore(votes, term);
  return position > 0 && votes.at(position).term === term ? votes.at(position) : null;
}

function updateTermVotes(
  votes: VoteHistory,
  term: number,
  change: (termVotes: TermVotes) => TermVotes,
): VoteHistory {
  const position = positionAtOrBefore(votes, term);
  if (position > 0 && votes.at(position).term === term) {
    return votes.with(position, change(votes.at(position)));
  }
  const changed = change({ term, ballots: [], leader: null });
  if (position === votes.length) return votes.append(changed);
  return PersistentList.of([...votes.slice(1, position), changed, ...votes.slice(position + 1)]);
}

/** The number of these votes for each candidate. */
export function countBallotsByCandidate(ballots: readonly Ballot[]): ReadonlyMap<NodeId, number> {
  const counts = new Map<NodeId, number>();
  for (const { candidate } of ballots) counts.set(candidate, (counts.get(candidate) ?? 0) + 1);
  return counts;
}
