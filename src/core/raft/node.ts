import {
  newestVoterSet,
  type Configuration,
  type TargetMembers,
  type NodeId,
} from './configuration.js';
import { Log, type Entry } from './log.js';

export type { Entry, Log, NodeId };

/** A countdown of `duration` ms that expires at `deadline`. */
export interface Timer {
  readonly deadline: number;
  readonly duration: number;
  /** How many ms earlier the timer may expire. It is set for external systems, whose timers can only be estimated. */
  readonly unsure?: number;
}

/** Returns the time in ms since the timer was set. This can exceed the timer's duration if the process was frozen. */
export function msSinceTimerReset(timer: Timer | null, now: number): number {
  return timer === null ? 0 : now - timer.deadline + timer.duration;
}

/** State of a node while it collects votes (§5.2) or pre-votes (D§9.6). */
export interface Candidacy {
  /** The term that it wants to lead. During a pre-vote, it is above the node's own. */
  readonly term: number;
  /**
   * Voters that granted their vote in this term, starting with the candidate itself. Each counts once, even if its
   * reply arrives twice.
   */
  readonly granted: readonly NodeId[];
  readonly refused: readonly NodeId[];
  /** Expires when it is time to ask again those voters that have not replied (§5.1: servers retry RPCs). */
  readonly retryTimer: Timer;
  /** Set if its leader has asked for this election (D§3.10). */
  readonly isTransfer?: true;
}

/** A log index for each other server. */
export type LogIndexByNode = Readonly<Record<NodeId, number>>;

/** State of a node while it leads: Figure 2's "Volatile state on leaders", its timer and some bookkeeping. */
export interface LeaderVolatileState {
  readonly nextIndex: LogIndexByNode;
  readonly matchIndex: LogIndexByNode;
  readonly heartbeatTimer: Timer;
  /** The latest entries sent to each follower in this term. */
  readonly sent: Readonly<Record<NodeId, InFlightEntries>>;
  /** The state that capabilities add to Figure 2, or null if none of them needs it. */
  readonly beyond: LeaderCapabilityState | null;
}

/** State of a leader that Figure 2 does not have. Times are in ms, by the node's own clock. */
export interface LeaderCapabilityState {
  /** The time at which it was elected, or last changed the members. */
  readonly since: number;
  /** For each follower: the time of the latest contact, as far as its replies prove it (D§6.2). */
  readonly heardAt: Readonly<Record<NodeId, number>>;
  /** The node that is to take over, or null if there is none (D§3.10). */
  readonly transfer: LeadershipTransfer | null;
  /** True once it has asked another node to take over. */
  readonly hasYielded: boolean;
  /** The number of reads that have needed a confirmation. Each starts a round of heartbeats with its number (D§6.4). */
  readonly readRound: number;
  /** For each follower: the latest of those rounds to which it has replied. */
  readonly heardRound: Readonly<Record<NodeId, number>>;
  /** Reads that wait for a confirmation, oldest first (D§6.4). */
  readonly reads: readonly PendingRead[];
  readonly catchUp?: LearnerCatchUp;
}

/** A change of members that waits until its new voters have caught up as learners (D§4.2.1). */
export interface LearnerCatchUp {
  readonly members: TargetMembers;
  readonly learners: readonly NodeId[];
  /** The current round of replication: its number from 1, when it began, and the index at which it ends. */
  readonly round: number;
  readonly since: number;
  readonly upTo: number;
}

export interface LeadershipTransfer {
  readonly to: NodeId;
  readonly since: number;
  /** The time at which the leader aborts the transfer. */
  readonly until: number;
  /** True once the other node has been told to start an election. */
  readonly isTold: boolean;
}

export interface PendingRead {
  /** The driver's number for the client's call. */
  readonly call: number;
  readonly command: string;
  readonly askedAt: number;
  /** The round of heartbeats that it started. Only replies to this round or a later one confirm it. */
  readonly round: number;
  /** The commitIndex that the reply must include; null until the leader knows what is committed. */
  readonly readIndex: number | null;
}

/**
 * Entries in flight to a follower. They are not sent twice, and late replies about older ones are ignored. Times are in
 * ms.
 */
export interface InFlightEntries {
  /** The index of the last entry. */
  readonly upTo: number;
  /** The times at which they were first and last sent. */
  readonly since: number;
  readonly at: number;
  /** Set if they were sent as a snapshot. */
  readonly isSnapshot?: true;
}

/**
 * The state of one Raft node, with the names of Figure 2. It is immutable: `step` returns a new one.
 *
 * The role is not stored: a node with a `leadership` leads, one with a `candidacy` is a candidate, any other is a
 * follower. `roleOf` returns it.
 */
export interface RaftNode {
  readonly id: NodeId;
  /** The other servers that it was started with. `configurationOf` says who the members are now. */
  readonly peers: readonly NodeId[];
  /** The members until its log names others, or null if they are the node and its peers. */
  readonly firstConfiguration: Configuration | null;

  // Persistent state
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly log: Log;

  // Volatile state
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The leader of `currentTerm`, once this node has heard from it. */
  readonly leaderId: NodeId | null;
  /** The election timer of a follower or candidate. Leaders, stopped processes and nodes that cannot lead have none. */
  readonly electionTimer: Timer | null;
  readonly candidacy: Candidacy | null;
  readonly leadership: LeaderVolatileState | null;
  /** [bug hook] The matchIndex from an earlier time as leader. It is always null in correct Raft. */
  readonly rememberedMatch: LogIndexByNode | null;
  /**
   * The time at which it last heard from a leader of any term, by its own clock in ms, or null if it has not since its
   * start.
   */
  readonly leaderHeardAt: number | null;
}

export type Role = 'follower' | 'candidate' | 'leader';

/** Creates a node that has never run, with term 0, no vote and an empty log (Figure 2, "State"). */
export function createEmptyNode(
  id: NodeId,
  peers: readonly NodeId[],
  firstConfiguration: Configuration | null = null,
): RaftNode {
  return {
    id,
    peers,
    firstConfiguration,
    currentTerm: 0,
    votedFor: null,
    log: Log.empty,
    commitIndex: 0,
    lastApplied: 0,
    leaderId: null,
    electionTimer: null,
    candidacy: null,
    leadership: null,
    rememberedMatch: null,
    leaderHeardAt: null,
  };
}

/**
 * The place where each field is stored (Figure 2, "Persistent state"). The types and lists below are derived from it,
 * so that a new field cannot be forgotten.
 */
const STORAGE_BY_FIELD = {
  id: 'configured',
  peers: 'configured',
  firstConfiguration: 'configured',
  currentTerm: 'disk',
  votedFor: 'disk',
  log: 'disk',
  commitIndex: 'memory',
  lastApplied: 'memory',
  leaderId: 'memory',
  electionTimer: 'memory',
  candidacy: 'memory',
  leadership: 'memory',
  rememberedMatch: 'memory',
  leaderHeardAt: 'memory',
} as const satisfies Record<keyof RaftNode, 'configured' | 'disk' | 'memory'>;

/** The fields of a node that are on its disk. */
export type PersistentState = {
  readonly [
    Field in keyof RaftNode as (typeof STORAGE_BY_FIELD)[Field] extends 'disk' ? Field : never
  ]: RaftNode[Field];
};

export const PERSISTENT_FIELDS = Object.entries(STORAGE_BY_FIELD).flatMap(([field, storage]) =>
  storage === 'disk' ? [field as keyof PersistentState] : [],
);

/** Returns the node as it was before it first ran. */
export function resetToEmptyNode({ id, peers, firstConfiguration }: RaftNode): RaftNode {
  return createEmptyNode(id, peers, firstConfiguration);
}

/** Returns the node with only its persistent state, as after a crash. */
export function keepPersistentState(node: RaftNode): RaftNode {
  const persistent = PERSISTENT_FIELDS.map((field) => [field, node[field]] as const);
  return Object.assign(mutableCopyOfNode(resetToEmptyNode(node)), Object.fromEntries(persistent));
}

/** A node under construction. */
export type NodeDraft = { -readonly [Field in keyof RaftNode]: RaftNode[Field] };

/** Returns a shallow copy of the node that the caller may change. */
export function mutableCopyOfNode(node: RaftNode): NodeDraft {
  return { ...node };
}

export function roleOf(node: RaftNode): Role {
  if (node.leadership !== null) return 'leader';
  return node.candidacy !== null ? 'candidate' : 'follower';
}

/** Returns true while a node collects pre-votes (D§9.6). */
export function isPreCandidate({ candidacy, currentTerm }: RaftNode): boolean {
  return candidacy !== null && candidacy.term > currentTerm;
}

/** Returns true if the members are the node and its peers, as in Figure 2. */
export function hasFixedMembers({ log, firstConfiguration }: RaftNode): boolean {
  return log.configured === null && firstConfiguration === null;
}

/** Returns the latest configuration in the log up to the index `upTo`, whether or not it is committed (D§4.1). */
export function configurationOf(
  { id, peers, firstConfiguration, log }: RaftNode,
  upTo: number = log.length,
): Configuration {
  const latest = log.truncate(upTo).configured?.configuration ?? firstConfiguration;
  return latest ?? { voters: [[id, ...peers].toSorted()], learners: [] };
}

/** Counts the voters. In a joint configuration, it counts the new voters. */
export function numberOfVoters(node: RaftNode): number {
  return hasFixedMembers(node)
    ? node.peers.length + 1
    : newestVoterSet(configurationOf(node)).length;
}

/** Returns the index of the last entry, or 0 for an empty log. */
export function lastLogIndex(log: Log): number {
  return log.length;
}

/**
 * Returns the term of the entry at an index. It also accepts `log.start`, which has the snapshot's last term, or term 0
 * if there is no snapshot. Throws for any other index outside the log.
 */
export function termAt(log: Log, index: number): number {
  return index === log.start ? (log.snapshot?.lastIncludedTerm ?? 0) : log.at(index).term;
}

export function lastLogTerm(log: Log): number {
  return termAt(log, log.length);
}

/** Returns the time at which the node's next timer expires. */
export function nextDeadline(node: RaftNode): number {
  if (node.leadership !== null) {
    const { heartbeatTimer, beyond } = node.leadership;
    const { deadline, duration } = heartbeatTimer;
    if (beyond?.transfer == null) return deadline;
    // A buggy leader keeps a transfer that was due at an earlier heartbeat.
    const { until } = beyond.transfer;
    return until > deadline - duration ? Math.min(deadline, until) : deadline;
  }
  const electionDeadline = node.electionTimer === null ? Infinity : node.electionTimer.deadline;
  return node.candidacy === null
    ? electionDeadline
    : Math.min(electionDeadline, node.candidacy.retryTimer.deadline);
}
