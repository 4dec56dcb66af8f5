import { formatConfiguration } from '../../../core/raft/configuration.js';
import { configurationOf, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { findServer } from '../../../core/simulation/world.js';
import type { EventCause, CauseSearcher } from './cause-searcher.js';
import { hasEntryOrSnapshotAt, termOrNullAt } from '../log-lookup.js';

/* Finds the events that set the values that rules compare. */

export type OptionalCauses = readonly (EventCause | null)[];
export type CauseFinder<F extends Fact> = (fact: F, search: CauseSearcher) => OptionalCauses;

export function findVoteRejectionCause(
  f: FactOfKind<'vote-refused' | 'pre-vote-refused'>,
  search: CauseSearcher,
): EventCause | null {
  switch (f.reason) {
    case 'stale-term':
      return findTermCause(f.node, f.currentTerm, search);
    case 'already-voted': {
      const hasVoted = ({ votedFor, currentTerm }: RaftNode) =>
        votedFor === f.votedFor && currentTerm === f.term;
      return search.causeOfNodeState({
        kind: 'vote-in-the-way',
        node: f.node,
        holds: hasVoted,
        field: 'votedFor',
      });
    }
    case 'has-leader':
      return f.leader === f.node
        ? findLeadershipCause(f.node, search)
        : findLeaderContactCause(f.node, search);
    case 'not-a-voter':
      return findConfigurationCause(f.node, search);
    case 'log-behind':
      return findStoredEntryCause(
        'entry-in-the-way',
        f.node,
        f.ownLastLogIndex,
        f.ownLastLogTerm,
        search,
      );
  }
}

/** Finds the event in which a node last heard from a leader. */
function findLeaderContactCause(id: NodeId, search: CauseSearcher): EventCause | null {
  return search.causeOfRememberedTime(
    { kind: 'last-contact', node: id, field: 'leaderHeardAt' },
    (node) => node.leaderHeardAt,
  );
}

/** The event that brought a node into a term. */
export function findTermCause(
  node: NodeId,
  term: number,
  search: CauseSearcher,
): EventCause | null {
  const holds = ({ currentTerm }: RaftNode) => currentTerm === term;
  return search.causeOfNodeState({ kind: 'term-in-the-way', node, holds, field: 'currentTerm' });
}

/** Finds the election of a node that was leader before this event. */
export function findLeadershipCause(node: NodeId, search: CauseSearcher): EventCause | null {
  return search.causeOfNodeState({
    kind: 'leader',
    node,
    holds: ({ leadership }) => leadership !== null,
    field: 'leadership',
    atEvent: search.before.events,
  });
}

/** Finds the event in which a message's sender became leader. */
export function findSenderLeadershipCause(
  leader: NodeId,
  term: number,
  search: CauseSearcher,
): EventCause | null {
  const holds = ({ leadership, currentTerm }: RaftNode) =>
    leadership !== null && currentTerm === term;
  return search.causeOfNodeState({
    kind: 'leader',
    node: leader,
    holds,
    field: 'leadership',
    atEvent: search.sendEvent,
  });
}

/**
 * Finds the step that added an entry to a node's log. If `term` is null, it uses the term of the node's entry at
 * `index`.
 */
export function findStoredEntryCause(
  stateKind: 'entry' | 'entry-in-the-way' | 'first-try',
  node: NodeId,
  index: number,
  term: number | null,
  search: CauseSearcher,
  at = search.event,
): EventCause | null {
  const log = findServer(search.history.worldAt(at), node)?.node.log;
  if (log === undefined || index < 1 || index > log.length) return null;
  const entryTerm = term ?? termOrNullAt(log, index);
  if (entryTerm === null) return findCompactionCause(node, index, search, at);
  const holds = (other: RaftNode) => hasEntryOrSnapshotAt(other.log, index, entryTerm);
  return search.causeOfNodeState({ kind: stateKind, node, holds, field: 'log', atEvent: at });
}

export function findCommitInSameEvent(node: NodeId, search: CauseSearcher): EventCause | null {
  return (
    search.causeInSameEvent('commit', 'committed', node) ??
    search.causeInSameEvent('commit', 'commit-learned', node)
  );
}

/** The step that gave a node the configuration that it had before this event. */
export function findConfigurationCause(id: NodeId, search: CauseSearcher): EventCause | null {
  const node = findServer(search.before, id)?.node;
  if (node?.log.configured == null) return null;
  const members = formatConfiguration(configurationOf(node));
  const holds = (other: RaftNode) => formatConfiguration(configurationOf(other)) === members;
  return search.causeOfNodeState({
    kind: 'configuration',
    node: id,
    holds,
    field: 'configuration',
    atEvent: search.before.events,
  });
}

/** The step in which a snapshot replaced a node's entry. */
export function findCompactionCause(
  node: NodeId,
  index: number,
  search: CauseSearcher,
  at = search.event,
): EventCause | null {
  return search.causeOfNodeState({
    kind: 'snapshot',
    node,
    holds: ({ log }) => log.start >= index,
    field: 'snapshot',
    atEvent: at,
  });
}
