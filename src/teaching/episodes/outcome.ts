import type { Moment, TimedFact } from '../../core/history/moment.js';
import {
  hasFixedMembers,
  lastLogTerm,
  termAt,
  type Log,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { logContainsEntry } from '../../core/safety/safety-state.js';
import { findAllLeaders, findLeader } from '../../core/simulation/world.js';
import {
  conflictsWithCommitted,
  couldWinElection,
  hasAllReplicatedEntries,
  holdersOf,
  isEntryCommitted,
  isPlainRaft,
  isRecording,
  lastCommittedEntry,
} from '../explain/entry-status.js';
import { isConnectedToMajority, nodesConnectedTo } from '../explain/reachable-nodes.js';
import { hasWholeLog, isBehind, isClientEntry, isReplicating } from './leader-log.js';
import { findLastFact, isFaultOrRepair, recentFacts } from './recent-facts.js';

/** An uncommitted command from the previous leader's term that this leader does not have. */
export interface DroppedWrite {
  readonly command: string;
  /** The servers that still have it; none if it conflicts with a committed entry. */
  readonly holders: readonly NodeId[];
  /** One of them that could win an election, and then commit it. */
  readonly contender: NodeId | null;
}

/** The last command that a leader has from an earlier term, if no server has marked it as committed. */
export interface PendingWrite {
  readonly command: string;
  /** Null if the page cannot tell. */
  readonly isCommitted: boolean | null;
}

/** A server whose failed elections raised the term, and the leader that stepped down because of it. */
export interface Disruption {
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
  /** A leader of an earlier term that has not heard of this one. */
  readonly deposed: NodeId | null;
  readonly dropped: DroppedWrite | null;
  readonly pending: PendingWrite | null;
  /** The number of the event that led here. */
  readonly event: number;
}

/** The result of the last election, fault or repair. */
export type Outcome = WorkingCluster &
  (
    | {
        readonly kind: 'took-over';
        /** The leader also led the last term that had a leader. */
        readonly isSameLeader: boolean;
        /** The number of committed entries from earlier terms. */
        readonly count: number;
        /** The clients' commands among them; null if there are too many to name, or if two have the same key. */
        readonly commands: readonly string[] | null;
        /** The leader does not know yet that all of them are committed. */
        readonly isUnaware: boolean;
        /** Correct rules and intact disks have ruled out any winner without them. */
        readonly isGuaranteed: boolean;
        readonly disruption: Disruption | null;
      }
    /** Automatic requests are on. */
    | { readonly kind: 'committing' }
    /** After a fault or its repair. The lists name only servers that are present. */
    | {
        readonly kind: 'still-leads';
        /** They lack entries or have not applied them, or are in an earlier term. */
        readonly behind: readonly NodeId[];
        /** They have the leader's whole log, and more. */
        readonly longer: readonly NodeId[];
        /** They have applied more than the leader. */
        readonly ahead: readonly NodeId[];
        /** They have stored entries since the fault or the repair. */
        readonly caughtUp: readonly NodeId[];
        /** An earlier leader that has seen a higher term since the repair. */
        readonly steppedDown: NodeId | null;
        /** Some servers are not members, so their logs may differ. */
        readonly hasNonMembers: boolean;
        /** The last committed command, if the leader has not marked it as committed. */
        readonly unmarked: string | null;
      }
  );

/** Keeps the cost of a headline independent of the length of the logs. */
const MAX_ENTRIES_SEARCHED = 50;
const MAX_NAMED_ENTRIES = 3;

/** Null if the cluster is still waiting for something, if nothing has happened to it, if a safety property is broken, or in a recording. */
export function findOutcome(moment: Moment): Outcome | null {
  const { world, safety } = moment;
  const node = findLeader(world)?.node;
  if (node === undefined || safety.violations.length > 0 || isRecording(moment)) return null;
  if (!isConnectedToMajority(world, node.id) || !hasEveryCommittedEntry(moment, node)) return null;
  // A server that has forgotten its term can lead an earlier one than that of its own entries.
  if (lastLogTerm(node.log) > node.currentTerm) return null;
  const { transfer, catchUp } = node.leadership?.beyond ?? {};
  if (transfer != null || catchUp !== undefined) return null;
  if (isReplicating(node) && world.stream === null) return null;
  const cause = findCause(moment, node);
  if (cause === null) return null;
  const cluster = describeCluster(moment, node, cause.event);
  // The leader may still reach a real server that the page cannot, so nothing is said about who is absent.
  const seesAll = world.servers.every(({ status }) => status !== 'unreachable');
  const seen = seesAll ? cluster : { ...cluster, absent: [] };
  if (world.stream !== null) return { ...seen, kind: 'committing' };
  if (cause.fact.kind === 'became-leader')
    return previousLeaderOf(moment, node) === null ? null : takeover(moment, node, seen);
  return seesAll && isFaultOrRepair(cause.fact) ? continuedLeadership(moment, node, cluster) : null;
}

/** False after lost disks, and for a leader whose successor has committed more, and has crashed since. */
function hasEveryCommittedEntry(moment: Moment, { log }: RaftNode) {
  const { committed } = moment.safety;
  const marked = committed.last();
  return (
    (marked === undefined || logContainsEntry(log, committed.length, marked)) &&
    hasAllReplicatedEntries(moment, log) &&
    moment.world.servers.every(({ node }) => node.commitIndex <= log.length)
  );
}

/** The last fault or repair, the leader's election, or a request that it stored. */
const findCause = (moment: Moment, { id }: RaftNode): TimedFact | null =>
  findLastFact(moment, (fact) => {
    const isRequest = fact.kind === 'entry-stored' && fact.command !== '';
    return fact.kind === 'became-leader' || isRequest ? fact.node === id : isFaultOrRepair(fact);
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
  return {
    leader,
    term,
    present: members.filter((id) => connected.includes(id)),
    absent: members.filter((id) => !connected.includes(id)),
    deposed: deposed?.id ?? null,
    dropped: findDroppedWrite(moment, node),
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

/** With real servers, a commitIndex can be all that was seen of a commit. */
const countMarkedEntries = ({ world, safety }: Moment) =>
  Math.max(safety.committed.length, ...world.servers.map(({ node }) => node.commitIndex));

const countCommittedEntries = (moment: Moment) =>
  Math.max(countMarkedEntries(moment), lastCommittedEntry(moment).index);

function findDroppedWrite(moment: Moment, leader: RaftNode): DroppedWrite | null {
  const { world } = moment;
  const { log } = leader;
  const { stored } = moment.safety;
  const previousTerm = previousLeaderOf(moment, leader)?.term;
  const kept = Math.min(countInheritedEntries(moment, leader), countCommittedEntries(moment));
  const first = Math.max(kept, log.start) + 1;
  for (let index = first; index <= Math.min(stored.length, first + MAX_ENTRIES_SEARCHED); index++) {
    const entry = stored.at(index).find((one) => one.entry.term === previousTerm)?.entry;
    if (entry === undefined || !isClientEntry(entry)) continue;
    if (log.has(index) && termAt(log, index) === entry.term) continue;
    const isLost = conflictsWithCommitted(moment, index, entry);
    const holders = isLost ? [] : holdersOf(world, index, entry);
    const contenders = hasFixedMembers(leader) ? holders : [];
    const contender = contenders.find((id) => couldWinElection(world, id)) ?? null;
    return { command: entry.command, holders, contender };
  }
  return null;
}

function clientCommands(log: Log, from: number, to: number): readonly string[] {
  const entries = from > to ? [] : log.slice(from, to);
  return entries.filter(isClientEntry).map(({ command }) => command);
}

function findPendingWrite(moment: Moment, leader: RaftNode): PendingWrite | null {
  const { log } = leader;
  const inherited = countInheritedEntries(moment, leader);
  const skipped = Math.max(countMarkedEntries(moment), log.start, inherited - MAX_ENTRIES_SEARCHED);
  for (let index = inherited; index > skipped; index--) {
    const entry = log.at(index);
    if (isClientEntry(entry))
      return { command: entry.command, isCommitted: isEntryCommitted(moment, index, entry) };
  }
  return null;
}

/** A list with two values for one key would sound like a contradiction. */
function areEasyToList(commands: readonly string[]): boolean {
  const keys = new Set(commands.map((command) => command.split(' ')[1] ?? command));
  return commands.length <= MAX_NAMED_ENTRIES && keys.size === commands.length;
}

function takeover(moment: Moment, node: RaftNode, cluster: WorkingCluster): Outcome {
  const { id, log, commitIndex } = node;
  const inherited = countInheritedEntries(moment, node);
  const count = Math.min(inherited, countCommittedEntries(moment));
  const canName = log.start === 0 && count <= MAX_ENTRIES_SEARCHED;
  const commands = canName ? clientCommands(log, 1, count) : null;
  return {
    ...cluster,
    kind: 'took-over',
    isSameLeader: previousLeaderOf(moment, node)?.node === id,
    count,
    commands: commands !== null && areEasyToList(commands) ? commands : null,
    isUnaware: commitIndex < count,
    isGuaranteed: isPlainRaft(moment),
    disruption: findDisruption(moment, node),
  };
}

/** Null unless a single server timed out, more than once, while the previous leader led. */
function findDisruption(moment: Moment, leader: RaftNode): Disruption | null {
  const previous = previousLeaderOf(moment, leader);
  if (previous === null || moment.world.capabilities.includes('pre-vote')) return null;
  const candidates: NodeId[] = [];
  let higherTerm = 0;
  for (const { fact } of recentFacts(moment)) {
    if (fact.kind === 'became-leader' && fact.term <= previous.term) break;
    const isSteppingDown = fact.kind === 'term-adopted' && fact.role === 'leader';
    if (isSteppingDown && fact.from === previous.term) higherTerm = fact.to;
    if (fact.kind === 'election-started' && higherTerm > 0) candidates.push(fact.node);
  }
  const [disruptor] = candidates;
  const isAlone = candidates.every((id) => id === disruptor);
  const hasFailedBefore = candidates.length > 1 && higherTerm > previous.term + 1;
  return disruptor !== undefined && isAlone && hasFailedBefore
    ? { disruptor, deposed: previous.node }
    : null;
}

/** Null if a server is about to depose the leader with its higher term. */
function continuedLeadership(
  moment: Moment,
  leader: RaftNode,
  cluster: WorkingCluster,
): Outcome | null {
  const { log, commitIndex, currentTerm } = leader;
  const presentWhere = (holds: (node: RaftNode) => boolean) =>
    moment.world.servers
      .filter(({ id, node }) => cluster.present.includes(id) && holds(node))
      .map(({ id }) => id);
  if (presentWhere((node) => node.currentTerm > currentTerm).length > 0) return null;
  let steppedDown: NodeId | null = null;
  const storing = new Set<NodeId>();
  for (const { fact } of recentFacts(moment, cluster.event)) {
    if (fact.kind === 'term-adopted' && fact.role === 'leader') steppedDown = fact.node;
    const isStoring = fact.kind === 'append-accepted' && fact.stored > 0;
    if (isStoring || fact.kind === 'snapshot-installed') storing.add(fact.node);
  }
  const committed = countCommittedEntries(moment);
  return {
    ...cluster,
    kind: 'still-leads',
    behind: presentWhere((node) => isBehind(node, leader)),
    longer: presentWhere((node) => hasWholeLog(node.log, leader) && node.log.length > log.length),
    ahead: presentWhere((node) => node.commitIndex > commitIndex),
    caughtUp: presentWhere(({ id }) => id !== leader.id && storing.has(id)),
    steppedDown,
    hasNonMembers: cluster.present.length + cluster.absent.length < moment.world.servers.length,
    unmarked: committed > commitIndex ? log.at(committed).command : null,
  };
}
