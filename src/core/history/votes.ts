import { hasFixedMembers, type NodeId } from '../raft/node.js';
import { votersOf, type Voters } from '../raft/quorum.js';
import { Sequence } from '../util/persistent-list.js';
import type { Fact } from '../simulation/facts.js';
import { serverOf, type World } from '../simulation/world.js';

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
  /** The voter sets that each candidate used. Left out for candidates that count all nodes. */
  readonly voters?: Readonly<Record<NodeId, Voters>>;
}

/** All votes by term, for terms with at least one candidate. */
export type Votes = Sequence<TermVotes>;

/** Adds the vote in a fact about an election. Other facts change nothing. */
export function countVotes(votes: Votes, fact: Fact, at: number, world?: World): Votes {
  switch (fact.kind) {
    case 'election-started':
      return cast(withVoters(votes, fact, world), fact.term, {
        voter: fact.node,
        candidate: fact.node,
        state: 'counted',
        at,
      });
    case 'vote-granted':
      return cast(votes, fact.term, {
        voter: fact.node,
        candidate: fact.candidate,
        state: 'granted',
        at,
      });
    case 'vote-refused':
      return cast(votes, fact.term, {
        voter: fact.node,
        candidate: fact.candidate,
        state: 'refused',
        at,
      });
    case 'vote-counted':
      return fact.granted
        ? cast(votes, fact.term, { voter: fact.voter, candidate: fact.node, state: 'counted', at })
        : votes;
    case 'reply-ignored':
      // A vote counts as given even if it arrives after the election.
      return fact.reason === 'election-over' ? arrive(votes, fact.requestTerm, fact, at) : votes;
    case 'became-leader':
      return inTerm(votes, fact.term, (term) => ({ ...term, leader: fact.node }));
    default:
      return votes;
  }
}

function withVoters(
  votes: Votes,
  { term, node: id }: { readonly term: number; readonly node: NodeId },
  world?: World,
): Votes {
  const node = world && serverOf(world, id)?.node;
  if (node === undefined || hasFixedMembers(node)) return votes;
  return inTerm(votes, term, (known) => ({
    ...known,
    voters: { ...known.voters, [id]: votersOf(node) },
  }));
}

/** Records that a granted vote has reached its candidate. */
function arrive(
  votes: Votes,
  term: number,
  { node: candidate, from: voter }: { readonly node: NodeId; readonly from: NodeId },
  at: number,
): Votes {
  // Almost always the last one.
  let i = votes.length;
  while (i > 0 && votes.at(i).term !== term) i--;
  const known = i > 0 ? votes.at(i) : undefined;
  const granted = known?.ballots.some(
    (ballot) =>
      ballot.voter === voter && ballot.candidate === candidate && ballot.state === 'granted',
  );
  return granted === true ? cast(votes, term, { voter, candidate, state: 'counted', at }) : votes;
}

/**
 * Adds a vote. It replaces an earlier reply from the same voter to the same candidate, unless that was already counted.
 */
function cast(votes: Votes, term: number, ballot: Ballot): Votes {
  const same = (other: Ballot) =>
    other.voter === ballot.voter && other.candidate === ballot.candidate;
  return inTerm(votes, term, (known) =>
    known.ballots.some((other) => same(other) && other.state === 'counted')
      ? known
      : { ...known, ballots: [...known.ballots.filter((other) => !same(other)), ballot] },
  );
}

function inTerm(votes: Votes, term: number, change: (known: TermVotes) => TermVotes): Votes {
  let position = votes.length;
  while (position > 0 && votes.at(position).term > term) position--;
  if (position > 0 && votes.at(position).term === term) {
    return votes.with(position, change(votes.at(position)));
  }
  const changed = change({ term, ballots: [], leader: null });
  if (position === votes.length) return votes.append(changed);
  return Sequence.of([...votes.slice(1, position), changed, ...votes.slice(position + 1)]);
}
