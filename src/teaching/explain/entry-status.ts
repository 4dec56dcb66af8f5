import {
  findLastCommit,
  findLastReplication,
  hasEntryAt,
  type TermReplication,
} from '../../core/history/commit-history.js';
import type { Moment } from '../../core/history/moment.js';
import {
  hasFixedMembers,
  lastLogTerm,
  type Entry,
  type Log,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { wasEverCommitted } from '../../core/safety/safety-state.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** A world together with the record of its past commits. */
export type WorldWithCommitHistory = Pick<Moment, 'world' | 'safety' | 'commits' | 'isObserved'>;

/** Returns the servers whose logs contain an entry, including crashed servers. */
export function holdersOf({ servers }: World, index: number, entry: Entry): readonly NodeId[] {
  return servers.filter(({ node }) => hasEntryAt(node.log, index, entry)).map(({ id }) => id);
}

/**
 * True if any server has ever marked an entry as committed. Also checks the current logs, because recordings have no
 * safety history.
 */
export function wasMarkedCommitted(
  { world, safety }: WorldWithCommitHistory,
  index: number,
  entry: Entry,
): boolean {
  return (
    wasEverCommitted(safety, index, entry) ||
    world.servers.some(
      ({ node }) => index <= node.commitIndex && hasEntryAt(node.log, index, entry),
    )
  );
}

/**
 * Returns whether an entry is committed (§5.3), even if no server knows that yet. Returns null if the answer depends on
 * unobserved logs or leaders. It can also return null after a safety violation, because different entries may then have
 * been committed at one index.
 */
export function isEntryCommitted(
  state: WorldWithCommitHistory,
  index: number,
  entry: Entry,
): boolean | null {
  const { world, safety, commits } = state;
  if (wasMarkedCommitted(state, index, entry)) return true;
  const committer = findLastReplication(
    commits,
    ({ log, committedUpTo }) => index <= committedUpTo && hasEntryAt(log, index, entry),
  );
  if (committer !== null) return true;
  if (safety.violations.length > 0 || !areAllLogsKnown(world)) return null;
  const hasSeenItsLeader =
    findLastReplication(
      commits,
      ({ term, isPartlyKnown }) => term === entry.term && !isPartlyKnown,
    ) !== null;
  return hasSeenItsLeader || canLeaderLack(world, index, entry) ? false : null;
}

/** True if every server is reachable and its last log term is known. Recordings use a negative term for "unknown". */
const areAllLogsKnown = ({ servers }: World) =>
  servers.every(({ status, node }) => status !== 'unreachable' && lastLogTerm(node.log) >= 0);

/** True if a future leader could lack the entry: it is not on a majority, or a server without it can win. */
function canLeaderLack(world: World, index: number, entry: Entry): boolean {
  const holders = holdersOf(world, index, entry);
  return world.servers.some(({ id, node }) =>
    holders.includes(id) ? !hasQuorum(voterSetsOf(node), holders) : couldWinElection(world, id),
  );
}

/**
 * True if a server's log is up to date enough to win a majority (§5.4.1). Crashed servers count as voters, since they
 * can restart.
 */
export function couldWinElection(world: World, id: NodeId): boolean {
  const candidate = findServer(world, id)?.node;
  if (candidate === undefined) return false;
  const isNotAhead = ({ log }: RaftNode) =>
    (lastLogTerm(log) - lastLogTerm(candidate.log) || log.length - candidate.log.length) <= 0;
  const voters = world.servers.filter(({ node }) => isNotAhead(node)).map((voter) => voter.id);
  return hasQuorum(voterSetsOf(candidate), voters);
}

/** The last committed entry; its index is 0 if there is none. */
export function lastCommittedEntry({ safety, commits }: WorldWithCommitHistory): {
  readonly index: number;
  readonly entry: Entry | null;
} {
  const { committed } = safety;
  const latest = findLastCommit(commits);
  const index = latest?.committedUpTo ?? 0;
  return index > committed.length && latest?.log.has(index) === true
    ? { index, entry: latest.log.at(index) }
    : { index: committed.length, entry: committed.last()?.entry ?? null };
}

/** Lists the committed entries of a simulated cluster, including those of which no running server knows. */
export function committedEntriesOf({ safety, commits }: WorldWithCommitHistory): readonly Entry[] {
  const marked = Array.from(safety.committed, ({ entry }) => entry);
  const latest = findLastCommit(commits);
  const next = marked.length + 1;
  return latest?.log.has(next)
    ? [...marked, ...latest.log.slice(next, latest.committedUpTo)]
    : marked;
}

/**
 * True if a log has every entry that was replicated to a majority in the entry's own term. A snapshot is assumed to
 * cover only entries that were marked as committed.
 */
export function hasAllReplicatedEntries(
  { safety, commits }: WorldWithCommitHistory,
  log: Log,
): boolean {
  const termAt = (index: number) => {
    if (log.has(index)) return log.at(index).term;
    return index <= Math.min(log.start, safety.committed.length)
      ? safety.committed.at(index).entry.term
      : null;
  };
  const isMissing = ({ term, committedUpTo }: TermReplication) =>
    committedUpTo > 0 && termAt(committedUpTo) !== term;
  return findLastReplication(commits, isMissing) === null;
}

/**
 * True for a simulation of correct Raft: no bugs, valid persistent disks and no safety violation. False for recordings.
 */
export function followsCorrectRules(state: WorldWithCommitHistory): boolean {
  const { world, safety } = state;
  const hasBugs = Object.keys({ ...world.edits, ...world.oddities.mistakes }).length > 0;
  return (
    !hasBugs &&
    world.preset !== 'memory-only' &&
    safety.violations.length === 0 &&
    !safety.hasImpossibleDisks &&
    !isRecording(state)
  );
}

/** True for a simulated cluster with fixed members, correct rules and disks that have lost no committed entry. */
export function isCorrectFixedMemberCluster(state: WorldWithCommitHistory): boolean {
  const { world } = state;
  return (
    areAllLogsKnown(world) &&
    world.servers.every(({ node }) => hasFixedMembers(node)) &&
    areCommitsSafe(state)
  );
}

/**
 * True if committed entries cannot be lost: the servers run correct Raft, and no disk loss has endangered a committed
 * entry.
 */
export const areCommitsSafe = (state: WorldWithCommitHistory): boolean =>
  followsCorrectRules(state) && areCommitsIntact(state);

/** True for a recorded run, whose logs and links can be unknown. Unlike a live cluster, it has an empty safety checker state. */
export const isRecording = ({ safety, isObserved }: WorldWithCommitHistory): boolean =>
  isObserved && safety.leaders.length + safety.stored.length === 0;

/** True unless disk losses have left a committed entry on a minority, or allow a server to lead without it. */
function areCommitsIntact(state: WorldWithCommitHistory): boolean {
  const { index, entry } = lastCommittedEntry(state);
  if (entry === null) return true;
  const { servers } = state.world;
  const holders = servers
    .filter(({ node: { log } }) => index <= log.start || hasEntryAt(log, index, entry))
    .filter(({ node: { log } }) => hasAllReplicatedEntries(state, log))
    .map(({ id }) => id);
  return servers.every(({ id, node }) =>
    holders.includes(id)
      ? hasQuorum(voterSetsOf(node), holders)
      : !couldWinElection(state.world, id) && !(node.leadership && node.currentTerm >= entry.term),
  );
}
