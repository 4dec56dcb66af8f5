/*
 * §5.3: an entry is committed once the leader that created it has replicated it on a majority, which also commits all
 * earlier entries. No server knows that until the replies arrive, so it cannot be read from any commitIndex.
 */
import { isSameEntry, type Entry, type Log } from '../raft/log.js';
import type { NodeId, RaftNode } from '../raft/node.js';
import { voterSetsOf, type VoterSets } from '../raft/quorum.js';
import { FIGURE_2_RULES } from '../raft/rules.js';
import { findAllLeaders, type World } from '../simulation/world.js';
import { PersistentList } from '../util/persistent-list.js';

/** How far one leader has replicated the entries from its own term. */
export interface TermReplication {
  readonly leader: NodeId;
  readonly term: number;
  /** The leader's last log and voters in this term. */
  readonly log: Log;
  readonly voters: VoterSets;
  /** For each server, the highest index from this term that it stored while it was in this term. */
  readonly storedUpTo: Readonly<Record<NodeId, number>>;
  /** The highest index from this term that a majority stored, or 0 if there is none. */
  readonly committedUpTo: number;
  /** Set if a server had left this term before the run began, so that its copies are not known. */
  readonly isPartlyKnown?: true;
}

/** One item for each leader, in the order of their elections. */
export type CommitHistory = PersistentList<TermReplication>;

/**
 * Returns the commit history at the start of a cluster, including entries that its initial leader has already
 * replicated.
 */
export function initialCommitHistory(world: World): CommitHistory {
  const nodes = world.servers.map(({ node }) => node);
  const replicationOf = (leader: RaftNode): TermReplication => ({
    ...startReplication(leader),
    ...(nodes.some((node) => node.currentTerm > leader.currentTerm) && { isPartlyKnown: true }),
  });
  const started = findAllLeaders(world).map(({ node }) => replicationOf(node));
  return nodes.reduce(withLogOf, PersistentList.of(started));
}

/** Updates the commit history with the elections and log changes of one event. */
export function updateCommitHistory(
  history: CommitHistory,
  before: World,
  after: World,
): CommitHistory {
  let updated = history;
  for (const [i, { node }] of after.servers.entries()) {
    const old = before.servers[i]?.node;
    const isElected = node.leadership !== null && !isLeaderOf(old, node.currentTerm);
    if (isElected) updated = updated.append(startReplication(node));
    if (isElected || node.log !== old?.log) updated = withLogOf(updated, node);
  }
  return updated;
}

const isLeaderOf = (node: RaftNode | undefined, term: number) =>
  node?.leadership != null && node.currentTerm === term;

const startReplication = (leader: RaftNode): TermReplication => ({
  leader: leader.id,
  term: leader.currentTerm,
  log: leader.log,
  voters: voterSetsOf(leader),
  storedUpTo: {},
  committedUpTo: 0,
});

/**
 * Records how far a node has stored entries from its current term. Entries from earlier terms are ignored, because a
 * copy made by a later leader commits nothing (§5.4.2).
 */
function withLogOf(history: CommitHistory, node: RaftNode): CommitHistory {
  const { id, log, currentTerm } = node;
  const last = log.last();
  if (last?.term !== currentTerm) return history;
  const isLeader = node.leadership !== null;
  for (let position = history.length; position > 0; position--) {
    const known = history.at(position);
    if (known.term !== currentTerm) continue;
    const isSource = isLeader ? known.leader === id : hasEntryAt(known.log, log.length, last);
    if (!isSource) continue;
    const storedUpTo = {
      ...known.storedUpTo,
      [id]: Math.max(known.storedUpTo[id] ?? 0, log.length),
    };
    const next = { ...known, storedUpTo, ...(isLeader && { log, voters: voterSetsOf(node) }) };
    const committedUpTo = Math.max(known.committedUpTo, lastIndexOnMajority(next));
    return history.with(position, { ...next, committedUpTo });
  }
  return history;
}

function lastIndexOnMajority({ voters, storedUpTo }: TermReplication): number {
  const indexes = voters.map((set) => {
    const descending = set.map((id) => storedUpTo[id] ?? 0).toSorted((a, b) => b - a);
    return descending[FIGURE_2_RULES.majority(set.length) - 1] ?? 0;
  });
  return indexes.length === 0 ? 0 : Math.min(...indexes);
}

export const hasEntryAt = (log: Log, index: number, entry: Entry): boolean =>
  log.has(index) && isSameEntry(log.at(index), entry);

/** Returns the latest replication record that matches a predicate, or null. */
export function findLastReplication(
  history: CommitHistory,
  isWanted: (replication: TermReplication) => boolean,
): TermReplication | null {
  for (let position = history.length; position > 0; position--)
    if (isWanted(history.at(position))) return history.at(position);
  return null;
}

/** Returns the record of the latest term in which a leader committed entries, or null. */
export const findLastCommit = (history: CommitHistory): TermReplication | null =>
  findLastReplication(history, ({ committedUpTo }) => committedUpTo > 0);
