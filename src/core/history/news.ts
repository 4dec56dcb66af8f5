/*
 * Decides whether an event is news, or only repeats what the cluster has been doing. Heartbeats, messages that are sent
 * again in vain, and a server's further failed elections are repetitions.
 */
import type { NodeId, RaftNode } from '../raft/node.js';
import type { Fact, FactOfKind } from '../simulation/facts.js';
import type { World } from '../simulation/world.js';
import { factTrait, hasFactPurpose } from './fact-traits.js';
import { findTermVotes, type VoteHistory } from './vote-history.js';
import type { RaftServer } from '../server/raft-server.js';

/** What must be remembered in order to recognise a repetition. An action on the cluster clears it. */
export interface Repetitions {
  /** The number of elections and pre-votes that each server has started or joined since it last had a leader. */
  readonly elections: Readonly<Record<NodeId, number>>;
  /** The latest fact of each kind that changed nothing, as JSON, for each pair of servers. */
  readonly attempts: Readonly<Record<string, string>>;
}

export const NO_REPETITIONS: Repetitions = { elections: {}, attempts: {} };

/** This many failed elections in a row are news. The second shows that the first will repeat. */
export const FAILED_ELECTIONS_SHOWN = 2;

/** True if a server's latest election follows two that have brought no leader. */
export const repeatsElections = ({ elections }: Repetitions, id: NodeId): boolean =>
  (elections[id] ?? 0) > FAILED_ELECTIONS_SHOWN;

/** Returns whether a server's next election is expected to fail like its last ones. A split vote is not. */
export function keepsFailing(known: Repetitions, node: RaftNode, votes: VoteHistory): boolean {
  const count = known.elections[node.id] ?? 0;
  if (count !== FAILED_ELECTIONS_SHOWN) return count > FAILED_ELECTIONS_SHOWN;
  return lacksMajority(votes, node.currentTerm, node.votedFor ?? node.id);
}

const lacksMajority = (votes: VoteHistory, term: number, candidate: NodeId): boolean =>
  findTermVotes(votes, term)?.reach?.[candidate] === 'too-few';

export const startsElection = (
  fact: Fact,
): fact is FactOfKind<'election-started' | 'pre-vote-started'> =>
  fact.kind === 'election-started' || fact.kind === 'pre-vote-started';

export const isRefusedVote = (
  fact: Fact,
): fact is FactOfKind<'vote-refused' | 'pre-vote-refused'> =>
  fact.kind === 'vote-refused' || fact.kind === 'pre-vote-refused';

/** Returns what to remember after one more fact. It is the same object if nothing has changed. */
export function rememberFact(known: Repetitions, fact: Fact): Repetitions {
  switch (fact.kind) {
    // These come first only because they are the most frequent.
    case 'heartbeat-sent':
    case 'append-acknowledged':
      return known;
    case 'append-accepted':
    case 'became-leader': {
      const settled = known.elections[fact.node] ? withElections(known, fact.node, 0) : known;
      // A late request is news once, although it changes nothing.
      return 'kept' in fact ? withAttempt(settled, fact) : settled;
    }
    case 'election-started':
    case 'pre-vote-started':
    case 'term-adopted':
      // An election counts only once, together with its pre-vote.
      if (fact.kind === 'election-started' && fact.rule === 'pre-vote') return known;
      return withElections(known, fact.node, (known.elections[fact.node] ?? 0) + 1);
    default:
      break;
  }
  if (hasFactPurpose(fact, 'attempts')) return withAttempt(known, fact);
  const isAction = factTrait(fact, 'episode') === 'action' && fact.kind !== 'client-asked';
  return isAction ? NO_REPETITIONS : known;
}

function withAttempt(known: Repetitions, fact: Fact): Repetitions {
  const [key, json] = [attemptKeyOf(fact), JSON.stringify({ ...fact, currentTerm: null })];
  return known.attempts[key] === json
    ? known
    : { ...known, attempts: { ...known.attempts, [key]: json } };
}

const withElections = (known: Repetitions, id: NodeId, count: number): Repetitions => ({
  ...known,
  elections: { ...known.elections, [id]: count },
});

const attemptKeyOf = (fact: Fact): string =>
  [
    fact.kind,
    'node' in fact && fact.node,
    'leader' in fact && fact.leader,
    'follower' in fact && fact.follower,
  ].join();

/** Returns whether a world's event is news, given what was remembered before and after it. */
export function bringsNews(
  { event }: World,
  votes: VoteHistory,
  before: Repetitions,
  after: Repetitions,
): boolean {
  if (event.kind === 'command' || before.attempts !== after.attempts) return true;
  return event.facts.some((fact) => isNews(fact, votes, after));
}

/** True if an event changes a server's status, leadership or log. A real server can do so without a fact that says why. */
export const changesAnyServer = (before: World, after: World): boolean =>
  after.servers.some((server, i) => {
    const old = before.servers[i];
    return old !== server && (old === undefined || outlineOf(old) !== outlineOf(server));
  });

const outlineOf = ({ status, node: { leadership, log, commitIndex } }: RaftServer): string =>
  [status, leadership === null, log.length, log.last()?.term, commitIndex].join();

/** A fact is news unless it is listed here or its traits say otherwise, so a new kind is never hidden by mistake. */
function isNews(fact: Fact, votes: VoteHistory, known: Repetitions): boolean {
  switch (fact.kind) {
    case 'heartbeat-sent':
    case 'votes-requested-again':
      return false;
    case 'append-accepted':
      return fact.stored > 0;
    case 'append-acknowledged':
      return fact.matchIndex !== fact.before;
    case 'term-adopted':
      return fact.role === 'leader' || !repeatsElections(known, fact.node);
    case 'election-started':
      return ['pre-vote', 'transfer'].includes(fact.rule) || !repeatsElections(known, fact.node);
    case 'pre-vote-started':
    case 'vote-counted':
    case 'pre-vote-counted':
    case 'reply-ignored':
      return !repeatsElections(known, fact.node);
    case 'vote-refused':
    case 'pre-vote-refused':
    case 'pre-vote-granted':
      return !repeatsElections(known, fact.candidate);
    case 'vote-granted':
      // The servers of a minority vote for each other for ever. Any other vote could decide an election.
      return (
        !repeatsElections(known, fact.candidate) || !lacksMajority(votes, fact.term, fact.candidate)
      );
    default:
      return !hasFactPurpose(fact, 'attempts') && !hasFactPurpose(fact, 'fails delivery');
  }
}
