/* Notes for a stop on state that its headline leaves out: a restarted server's disk, rival candidates and nextIndex. */
import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { findLastFact } from '../explain/recent-facts.js';
import { repairTrailOf } from '../replication/repair-trail.js';

export type ServerNote =
  | {
      readonly kind: 'restart';
      readonly node: NodeId;
      readonly term: number;
      readonly vote: NodeId | null;
      /** True if the server had a term to save, and its disk has kept the term and the vote. */
      readonly isKept: boolean;
    }
  | {
      readonly kind: 'rivals' | 'ballots';
      readonly term: number;
      /** Each candidate, with the other servers that have voted for it. */
      readonly candidates: readonly { readonly id: NodeId; readonly voters: readonly NodeId[] }[];
    }
  | {
      readonly kind: 'trail';
      readonly leader: NodeId;
      readonly follower: NodeId;
      readonly from: number;
      readonly to: number;
    };

export function restartNoteOf(fact: Fact, moment: Moment): ServerNote | null {
  const node = fact.kind === 'restarted' ? findServer(moment.world, fact.node)?.node : undefined;
  if (node === undefined) return null;
  const { id, currentTerm: term, votedFor: vote } = node;
  const crash = findLastFact(
    moment,
    (one) => (one.kind === 'killed' || one.kind === 'wiped') && one.node === id,
  )?.fact;
  const isKept =
    term > 0 &&
    crash?.kind === 'killed' &&
    crash.term === term &&
    !crash.loses.some((part) => part === 'currentTerm' || part === 'votedFor');
  return { kind: 'restart', node: id, term, vote, isKept };
}

/** Returns a note if a fact is a timeout or a vote in a term that has several candidates and no leader. */
export function rivalsNoteOf(fact: Fact, { world }: Moment): ServerNote | null {
  if (fact.kind !== 'election-started' && fact.kind !== 'vote-granted') return null;
  const { term } = fact;
  const nodes = world.servers.map(({ node }) => node).filter((node) => node.currentTerm === term);
  const candidates = nodes
    .filter(({ candidacy }) => candidacy?.term === term)
    .map(({ id }) => ({
      id,
      voters: nodes.flatMap((one) => (one.id !== id && one.votedFor === id ? one.id : [])),
    }));
  const isOpen = nodes.every(({ leadership }) => leadership === null);
  if (!isOpen || candidates.length < 2) return null;
  if (fact.kind === 'election-started') return { kind: 'rivals', term, candidates };
  // The headline already gives the first vote.
  return candidates.flatMap(({ voters }) => voters).length > 1
    ? { kind: 'ballots', term, candidates }
    : null;
}

/** Returns a note if a follower stores entries at the end of the leader's search for a matching entry. */
export function trailNoteOf(fact: Fact, moment: Moment): ServerNote | null {
  if (fact.kind !== 'append-accepted' || fact.stored === 0) return null;
  const { leader, node: follower, prevLogIndex } = fact;
  const exchange = moment.world.exchanges.find(
    ({ from, to, request }) =>
      from === leader &&
      to === follower &&
      'entries' in request &&
      request.prevLogIndex === prevLogIndex,
  );
  const trail = exchange === undefined ? [] : repairTrailOf(moment, exchange);
  const [from = 0, to] = [trail[0], prevLogIndex + 1];
  return from > to && trail.at(-1) === to ? { kind: 'trail', leader, follower, from, to } : null;
}
