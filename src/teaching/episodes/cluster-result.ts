import {
  repairsSince,
  listOpenWrites,
  findWinSinceAction,
} from '../../core/history/record/run-record.js';
import type { Moment } from '../../core/history/moment.js';
import {
  hasFixedMembers,
  lastLogTerm,
  termAt,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { logContainsEntry } from '../../core/safety/safety-state.js';
import { findAllLeaders, findLeader } from '../../core/simulation/world.js';
import {
  hasAllReplicatedEntries,
  isEntryCommitted,
  isCorrectFixedMemberCluster,
  isRecording,
  lastCommittedEntry,
} from '../explain/entry-status.js';
import { findLeftoverEntries, type LeftoverEntries } from '../explain/leftover-entries.js';
import {
  canKeepLeading,
  isConnectedToMajority,
  nodesConnectedTo,
} from '../../core/simulation/reachable-nodes.js';
import { hasWholeLog, isClientEntry, isReplicating } from '../explain/leader-log.js';
import { findLastFact, isImpossibleAction, recentFacts } from '../explain/recent-facts.js';
import { isAction, type TimedFact } from '../../core/history/timed-fact.js';
import { type TakeoverCause, findElectionBehind, findTakeoverCause } from './takeover-cause.js';

export interface IndexedEntry extends Entry {
  readonly index: number;
}

/** The last command that a leader has from an earlier term, if no server has marked it as committed. */
export interface UncommittedEarlierTermWrite {
  readonly command: string;
  readonly index: number;
  /** Whether the entry is in fact committed, or null if that is unknown. */
  readonly isCommitted: boolean | null;
  /** The first index that nobody has marked. It is set if this write may be uncommitted, and earlier ones wait too. */
  readonly first?: number;
}

/** A server whose failed elections raised the term, and the leader that stepped down because of it. */
export interface DisruptiveServerStepDown {
  readonly disruptor: NodeId;
  readonly deposed: NodeId;
}

/** A cluster with a leader that can reach a majority. */
export interface WorkingCluster {
  readonly leader: NodeId;
  readonly term: number;
  /** The members that the leader can exchange messages with, including itself, and the other members. */
  readonly present: readonly NodeId[];
  readonly absent: readonly NodeId[];
  /** A server that still leads an earlier term, because it has not heard of the current leader. */
  readonly deposed: NodeId | null;
  /** The uncommitted writes from earlier terms that another server has, but this leader does not. */
  readonly dropped: readonly IndexedEntry[];
  readonly leftovers: LeftoverEntries | null;
  readonly pending: UncommittedEarlierTermWrite | null;
  /** The number of the event that caused this outcome. */
  readonly event: number;
}

/** The result of the last election, fault or repair. */
export type ClusterResult = WorkingCluster &
  (
    | {
        readonly kind: 'took-over';
        /** The leader of the last term that had one; null if the run began with these entries. */
        readonly previousLeader: NodeId | null;
        /** The number of committed entries from earlier terms. */
        readonly count: number;
        /** The last of them, if the leader does not know that it is committed. It may have known that before a crash. */
        readonly unknownCommit: { readonly index: number; readonly isForgotten: boolean } | null;
        /** True if correct rules and intact disks guarantee that any winner has these entries. */
        readonly isGuaranteed: boolean;
        readonly disruption: DisruptiveServerStepDown | null;
        readonly cause: TakeoverCause | null;
      }
    /** The run began with this leader, and these servers lack some of its entries. */
    | { readonly kind: 'repairing'; readonly behind: readonly NodeId[] }
    /** Automatic requests are on. `previousLeader` is set if this leader has taken over since the latest action. */
    | { readonly kind: 'committing'; readonly previousLeader: NodeId | null }
    /** The leader survived the latest action. The lists name only servers that it can reach. */
    | {
        readonly kind: 'still-leads';
        /** The servers that lack some of the leader's entries. */
        readonly behind: readonly NodeId[];
        /** The servers whose logs have been repaired since the action. */
        readonly caughtUp: readonly NodeId[];
        /** The last committed command, if the leader has not marked it as committed. */
        readonly unmarked: IndexedEntry | null;
      }
  );

/** The maximum number of entries searched, which keeps the cost of a headline independent of the length of the logs. */
const MAX_ENTRIES_SEARCHED = 50;

/**
 * Returns the result of the last election, fault or repair. Returns null if the cluster is still waiting for something,
 * if there is nothing to report, if a safety property is broken, or in a recording.
 */
export function findClusterResult(moment: Moment): ClusterResult | null {
  const { world, safety } = moment;
  const node = findLeader(world)?.node;
  if (node === undefined || safety.violations.length > 0 || isRecording(moment)) return null;
  if (!isConnectedToMajority(world, node.id) || !hasEveryCommittedEntry(moment, node)) return null;
  // Report nothing if the leader's term is lower than that of its last entry, which can happen after it forgot its
  // term.
  if (lastLogTerm(node.log) > node.currentTerm) return null;
  const { transfer, catchUp } = node.leadership?.beyond ?? {};
  if (transfer != null || catchUp !== undefined) return null;
  if (isReplicating(node) && world.stream === null) return null;
  const cause = findCause(moment, node);
  if (cause === null) return initialRepair(moment, node);
  const cluster = describeCluster(moment, node, cause.event);
  // The leader may still reach a real server that the page cannot, so nothing is said about who is absent.
  const seesAll = world.servers.every(({ status }) => status !== 'unreachable');
  const seen = seesAll ? cluster : { ...cluster, absent: [] };
  if (world.stream !== null) {
    const isNew = findWinSinceAction(moment.record)?.term === node.currentTerm;
    const previous = isNew ? previousLeaderOf(moment, node) : null;
    return { ...seen, kind: 'committing', previousLeader: previous?.node ?? null };
  }
  if (cause.fact.kind === 'became-leader')
    return previousLeaderOf(moment, node) === null && seen.pending === null
      ? null
      : takeover(moment, node, seen);
  return seesAll && isAction(cause) ? continuedLeadership(moment, node, cluster) : null;
}

/** Describes a leader that has logs to repair, although nothing has happened to the cluster. */
function initialRepair(moment: Moment, leader: RaftNode): ClusterResult | null {
  if (!canKeepLeading(moment.world, leader)) return null;
  const cluster = describeCluster(moment, leader, moment.feed.last()?.event ?? 0);
  const behind = moment.world.servers
    .filter(({ id, node }) => cluster.present.includes(id) && !hasWholeLog(node.log, leader))
    .map(({ id }) => id);
  return behind.length === 0 ? null : { ...cluster, kind: 'repairing', behind };
}

/**
 * Returns true if a leader has every committed entry. This can be false after lost disks, or if a later leader
 * committed more and then crashed.
 */
function hasEveryCommittedEntry(moment: Moment, { log }: RaftNode) {
  const { committed } = moment.safety;
  const marked = committed.last();
  return (
    (marked === undefined || logContainsEntry(log, committed.length, marked)) &&
    hasAllReplicatedEntries(moment, log) &&
    moment.world.servers.every(({ node }) => node.commitIndex <= log.length)
  );
}

/** Returns the most recent of these facts: an action, the leader's election, or a request that the leader stored. */
const findCause = (moment: Moment, { id }: RaftNode): TimedFact | null =>
  findLastFact(moment, (fact, timed) => {
    const isRequest = fact.kind === 'entry-stored' && fact.command !== '';
    return fact.kind === 'became-leader' || isRequest
      ? fact.node === id
      : isAction(timed) && !isImpossibleAction(timed);
  });

function describeCluster(moment: Moment, node: RaftNode, event: number): WorkingCluster {
  const { world } = moment;
  const { id: leader, currentTerm: term } = node;
  const connected = nodesConnectedTo(world, leader);
  const members = world.servers
    .map(({ id }) => id)
    .filter((id) => id === leader || hasFixedMembers(node) || followersOf(node).includes(id));
  const deposed = findAllLeaders(world).find(
    (server) => server.status === 'up' && server.node.currentTerm < term,
  );
  const absent = members.filter((id) => !connected.includes(id));
  return {
    leader,
    term,
    present: members.filter((id) => connected.includes(id)),
    absent,
    deposed: deposed?.id ?? null,
    dropped: findDroppedWrites(moment, node),
    leftovers: findLeftoverEntries(moment),
    pending: findPendingWrite(moment, node),
    event,
  };
}

function previousLeaderOf({ safety: { leaders } }: Moment, { currentTerm }: RaftNode) {
  let position = leaders.length;
  while (position > 0 && leaders.at(position).term >= currentTerm) position--;
  return position > 0 ? leaders.at(position) : null;
}

/** The number of a leader's entries from earlier terms. */
function countInheritedEntries({ safety }: Moment, { log, currentTerm }: RaftNode): number {
  const elected = safety.leaders.last();
  const electedLog = elected?.term === currentTerm ? elected.log : log;
  let count = electedLog.length;
  while (count > electedLog.start && termAt(electedLog, count) === currentTerm) count--;
  return count;
}

/**
 * Counts the entries that any server has marked as committed. With real servers, a commitIndex can be the only evidence
 * of a commit.
 */
const countMarkedEntries = ({ world, safety }: Moment) =>
  Math.max(safety.committed.length, ...world.servers.map(({ node }) => node.commitIndex));

const countCommittedEntries = (moment: Moment) =>
  Math.max(countMarkedEntries(moment), lastCommittedEntry(moment).index);

function findDroppedWrites(moment: Moment, leader: RaftNode): readonly IndexedEntry[] {
  const committed = lastCommittedEntry(moment);
  // A write is left out if it conflicts with an entry that is committed, although no server knows that yet.
  return listOpenWrites(moment.record)
    .filter(({ index, term }) => index > committed.index && term >= (committed.entry?.term ?? 0))
    .filter(
      ({ index, term }) =>
        term < leader.currentTerm && !(leader.log.has(index) && leader.log.at(index).term === term),
    )
    .filter(({ index, term }) =>
      moment.world.servers.some(
        ({ node: { log } }) => log.has(index) && log.at(index).term === term,
      ),
    )
    .map(({ index, term, command }) => ({ index, term, command }));
}

function findPendingWrite(moment: Moment, leader: RaftNode): UncommittedEarlierTermWrite | null {
  const { log } = leader;
  const inherited = countInheritedEntries(moment, leader);
  const marked = Math.max(countMarkedEntries(moment), log.start);
  const skipped = Math.max(marked, inherited - MAX_ENTRIES_SEARCHED);
  for (let index = inherited; index > skipped; index--) {
    const entry = log.at(index);
    if (!isClientEntry(entry)) continue;
    const isCommitted = isEntryCommitted(moment, index, entry);
    const isOneOfSeveral =
      isCommitted !== true && log.slice(skipped + 1, index).filter(isClientEntry).length > 1;
    return {
      command: entry.command,
      index,
      isCommitted,
      ...(isOneOfSeveral && { first: marked + 1 }),
    };
  }
  return null;
}

function takeover(moment: Moment, node: RaftNode, cluster: WorkingCluster): ClusterResult {
  const { commitIndex } = node;
  const inherited = countInheritedEntries(moment, node);
  const count = Math.min(inherited, countCommittedEntries(moment));
  const previous = previousLeaderOf(moment, node);
  return {
    ...cluster,
    kind: 'took-over',
    previousLeader: previous?.node ?? null,
    cause:
      previous && findTakeoverCause(moment, previous, { node: node.id, term: node.currentTerm }),
    count,
    unknownCommit:
      commitIndex < count
        ? { index: count, isForgotten: hasKnownCommit(moment, node, count) }
        : null,
    isGuaranteed: isCorrectFixedMemberCluster(moment),
    disruption: findDisruption(moment, node),
  };
}

/** True if a server has marked an index as committed at some time. */
const hasKnownCommit = (moment: Moment, { id }: RaftNode, index: number): boolean =>
  findLastFact(
    moment,
    (fact) =>
      (fact.kind === 'committed' || fact.kind === 'commit-learned') &&
      fact.node === id &&
      fact.to >= index,
  ) !== null;

/**
 * Finds the server whose term deposed the previous leader before this one won. Returns null unless that server had reached
 * the term by two elections in a row.
 */
function findDisruption(moment: Moment, leader: RaftNode): DisruptiveServerStepDown | null {
  const previous = previousLeaderOf(moment, leader);
  if (previous === null || moment.world.capabilities.includes('pre-vote')) return null;
  const recent = [...recentFacts(moment)];
  const facts = recent.slice(
    recent.findIndex(
      ({ fact }) => fact.kind === 'became-leader' && fact.term === leader.currentTerm,
    ),
  );
  const stepDown = facts.find(
    ({ fact }) =>
      fact.kind === 'term-adopted' && fact.role === 'leader' && fact.from === previous.term,
  );
  const election = findElectionBehind(facts, stepDown);
  if (election === null || election.term <= previous.term + 1) return null;
  const hasFailedBefore = facts.some(
    ({ fact }) =>
      fact.kind === 'election-started' &&
      fact.node === election.node &&
      fact.term === election.term - 1,
  );
  return hasFailedBefore ? { disruptor: election.node, deposed: previous.node } : null;
}

/** Describes a leader that survived the latest action. Returns null if a higher term will depose it. */
function continuedLeadership(
  moment: Moment,
  leader: RaftNode,
  cluster: WorkingCluster,
): ClusterResult | null {
  const { log, commitIndex, currentTerm } = leader;
  const presentWhere = (holds: (node: RaftNode) => boolean) =>
    moment.world.servers
      .filter(({ id, node }) => cluster.present.includes(id) && holds(node))
      .map(({ id }) => id);
  if (presentWhere((node) => node.currentTerm > currentTerm).length > 0) return null;
  const repaired = repairsSince(moment.record, cluster.event).flatMap(({ followers }) => followers);
  const committed = countCommittedEntries(moment);
  return {
    ...cluster,
    kind: 'still-leads',
    behind: presentWhere((node) => !hasWholeLog(node.log, leader)),
    caughtUp: presentWhere((node) => repaired.includes(node.id) && hasWholeLog(node.log, leader)),
    unmarked: committed > commitIndex ? { ...log.at(committed), index: committed } : null,
  };
}
