import { groups } from 'd3-array';
import { isSameEntry } from '../../core/raft/log.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { followersOf, hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findReceivedExchange } from '../explain/find-exchange-of-event.js';

/** Why a follower lacks an entry. If several causes occur, the first one listed is reported. */
const CAUSES_OF_MISSING_COPY = [
  /** It accepts a request with the entry, and does not store the entry. */
  'not-stored',
  /** It rejects a request because its own term is higher. */
  'higher-term',
  /** It rejects a request for its term, although its own term is not higher. */
  'term-not-stale',
  /** It rejects a request, although its log matches at prevLogIndex. */
  'rejects-match',
  /** It rightly rejects requests, and the leader does not find an index at which the logs match. */
  'rejects-mismatch',
  'not-sent',
] as const;

type CauseOfMissingCopy = (typeof CAUSES_OF_MISSING_COPY)[number];

/** Why a leader cannot count these followers for an entry. With `not-recorded`, they have the entry. */
export interface CopyObstacle {
  readonly cause: CauseOfMissingCopy | 'not-recorded';
  readonly followers: readonly NodeId[];
}

/** Why a leader that stays in office commits nothing. */
export type CommitBlockage = { readonly leader: NodeId; readonly term: number } & (
  | { readonly kind: 'no-entry' }
  | {
      readonly kind: 'uncommitted-entry';
      /** The leader's first uncommitted entry from its own term, or else its last entry. */
      readonly index: number;
      readonly entryTerm: number;
      /** The number of servers that have the entry according to the leader's matchIndex, including the leader. */
      readonly copies: number;
      /** Empty if `copies` is a majority. */
      readonly obstacles: readonly CopyObstacle[];
    }
);

/** Finds why a node commits nothing in consecutive worlds in which it leads. `node` is its state in the last of them. */
export function findCommitBlockage(node: RaftNode, worlds: readonly World[]): CommitBlockage {
  const { id: leader, currentTerm: term, log, commitIndex, leadership } = node;
  let index = commitIndex + 1;
  if (!log.has(index)) return { kind: 'no-entry', leader, term };
  while (index < log.length && log.at(index).term !== term) index++;
  const entry = log.at(index);
  const counted = followersOf(node).filter((id) => (leadership?.matchIndex[id] ?? 0) >= index);
  const uncounted = followersOf(node)
    .filter((id) => !counted.includes(id))
    .map((id) => findServer(worlds.at(-1)!, id)!)
    .filter(({ status }) => status === 'up');
  const causes = uncounted.map(({ id, node: { log: copy } }) => {
    const hasEntry = index <= copy.start || (copy.has(index) && isSameEntry(copy.at(index), entry));
    const cause: CopyObstacle['cause'] = hasEntry
      ? 'not-recorded'
      : findCauseOfMissingCopy(worlds, leader, id, index);
    return { id, cause };
  });
  const obstacles = groups(causes, ({ cause }) => cause).map(([cause, same]) => ({
    cause,
    followers: same.map(({ id }) => id),
  }));
  return {
    kind: 'uncommitted-entry',
    leader,
    term,
    index,
    entryTerm: entry.term,
    copies: counted.length + 1,
    obstacles: hasQuorum(voterSetsOf(node), [leader, ...counted]) ? [] : obstacles,
  };
}

function findCauseOfMissingCopy(
  worlds: readonly World[],
  leader: NodeId,
  follower: NodeId,
  index: number,
): CauseOfMissingCopy {
  const seen = worlds.slice(1).map((after, i): CauseOfMissingCopy | null => {
    const exchange = findReceivedExchange(worlds[i]!, after);
    if (exchange?.path !== '/append_entries') return null;
    if (exchange.from !== leader || exchange.to !== follower) return null;
    const { prevLogIndex, prevLogTerm, entries } = exchange.request;
    for (const fact of after.event.facts) {
      if (fact.kind === 'append-accepted')
        return prevLogIndex < index && index <= prevLogIndex + entries.length ? 'not-stored' : null;
      if (fact.kind !== 'append-refused') continue;
      if (fact.reason === 'stale-term')
        return fact.term < fact.currentTerm ? 'higher-term' : 'term-not-stale';
      const { log } = findServer(after, follower)!.node;
      return prevLogIndex < log.start || FIGURE_2_RULES.logMatches(log, prevLogIndex, prevLogTerm)
        ? 'rejects-match'
        : 'rejects-mismatch';
    }
    return null;
  });
  return CAUSES_OF_MISSING_COPY.find((cause) => seen.includes(cause)) ?? 'not-sent';
}
