import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { findAllLeaders, findServer } from '../../core/simulation/world.js';

/** What repeated itself in a part of a quiet stretch. */
export interface QuietSummary {
  readonly ms: number;
  /** The leaders that sent heartbeats. */
  readonly leaders: readonly NodeId[];
  /** The number of elections, and the servers that started them. */
  readonly elections: number;
  readonly candidates: readonly NodeId[];
  /** The servers that asked for pre-votes. */
  readonly preCandidates: readonly NodeId[];
}

/** Summarizes the `ms` between two moments, which must have no news between them. */
export function summarizeQuiet(first: Moment, last: Moment, ms: number): QuietSummary {
  const facts = last.feed.slice(first.feed.length + 1).map(({ fact }) => fact);
  const elections = facts.filter((fact) => fact.kind === 'election-started');
  const leaders = findAllLeaders(last.world).filter(
    ({ id, node }) =>
      node.peers.length > 0 &&
      node.leadership?.heartbeatTimer.deadline !==
        findServer(first.world, id)?.node.leadership?.heartbeatTimer.deadline,
  );
  return {
    ms,
    leaders: leaders.map(({ id }) => id),
    elections: elections.length,
    candidates: nodesOf(elections),
    preCandidates: nodesOf(
      facts
        .filter((fact) => fact.kind === 'pre-vote-started' || fact.kind === 'votes-requested-again')
        .filter((fact) => fact.kind === 'pre-vote-started' || fact.isPreVote),
    ),
  };
}

const nodesOf = (facts: readonly { readonly node: NodeId }[]): readonly NodeId[] =>
  [...new Set(facts.map(({ node }) => node))].toSorted();
