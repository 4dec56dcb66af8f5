import type { CapabilityName } from '../raft/capabilities.js';
import { isSameEntry, type Entry, type Log } from '../raft/log.js';
import type { NodeId, RaftNode } from '../raft/node.js';
import { PersistentList } from '../util/persistent-list.js';
import type { ReplicatedState } from '../server/state-machine-state.js';
import type { World } from '../simulation/world.js';
import { PersistentMap } from '../util/persistent-map.js';

/** The five properties of the paper's Figure 3, in its order. */
export const PAPER_SAFETY_PROPERTIES = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
] as const;

/** The guarantees that capabilities give to clients (D§6.3, D§6.4), each with its capability. */
const CLIENT_GUARANTEES = [
  ['fresh-reads', 'read-index'],
  ['exactly-once', 'sessions'],
] as const;

export type SafetyProperty =
  | (typeof PAPER_SAFETY_PROPERTIES)[number]
  | (typeof CLIENT_GUARANTEES)[number][0];

/** The properties that are checked in a cluster. */
export function checkedProperties(
  capabilities: readonly CapabilityName[],
): readonly SafetyProperty[] {
  const guarantees = CLIENT_GUARANTEES.filter(([, capability]) =>
    capabilities.includes(capability),
  );
  return [...PAPER_SAFETY_PROPERTIES, ...guarantees.map(([property]) => property)];
}

/** A violation of a property: the event, the nodes involved, and the index and term. */
export interface SafetyViolation {
  readonly property: SafetyProperty;
  readonly at: number;
  readonly event: number;
  readonly nodes: readonly NodeId[];
  readonly term: number;
  /**
   * The log index of the violation, or null for Election Safety. For a stale read, it is the index of the write that
   * the read missed.
   */
  readonly index: number | null;
  /**
   * A key and its value at each of the two nodes. It is set for a stale read, and for states that differ after the same
   * entries.
   */
  readonly differs?: {
    readonly key: string;
    readonly values: readonly [string | null, string | null];
  };
  /** The first node's entry at the index. It is set only in recordings, which keep no other checker state. */
  readonly entry?: Entry | null;
  /** The index at which a command was first executed, if it was executed twice. */
  readonly first?: number;
  /**
   * Set if Log Matching is violated against an earlier log of the first node, which has since lost or changed the
   * compared entries. `previousTerms` holds the terms before the index in that log and in the second node's log. It is
   * null if the entries at the index differ themselves.
   */
  readonly earlierLog?: { readonly previousTerms: readonly [number, number] | null };
}

export interface ElectedLeader {
  readonly node: NodeId;
  readonly term: number;
  readonly log: Log;
}

/** One of the different entries ever stored at an index, and the term of the entry before it. */
export interface EntryWithPreviousTerm {
  readonly entry: Entry;
  readonly previousTerm: number;
  readonly node: NodeId;
}

/** An entry with the first node that committed or applied it, and that node's term at the time. */
export interface FirstSeenEntry {
  readonly entry: Entry;
  readonly node: NodeId;
  readonly term: number;
  /**
   * The node's key-value state after this entry. It is stored only if the cluster has capabilities and this was the
   * last entry applied in its event.
   */
  readonly machine?: ReplicatedState['machine'];
}

/** A reply to a client that reflects the log up to an index. */
export interface ClientReplyAtIndex {
  readonly index: number;
  readonly node: NodeId;
}

/** The history that is needed to check fresh reads and exactly-once execution. */
export interface ClientGuaranteeState {
  readonly newest: ClientReplyAtIndex;
  /** The reads that are still pending. Each holds the newest reply that any client had received when the read began. */
  readonly reads: readonly (ClientReplyAtIndex & { readonly call: number })[];
  /** Each client's highest applied sequence number. */
  readonly numbers: PersistentMap<number>;
  /** The index at which each request was first executed, keyed by its sequence number and client. */
  readonly executedAt: PersistentMap<number>;
}

/** Everything about the past that is needed to check later events. */
export interface SafetyCheckerState {
  /** True if the cluster started from disks that correct Raft cannot produce. Raft then guarantees nothing. */
  readonly hasImpossibleDisks: boolean;
  /** All leaders so far, sorted by term. */
  readonly leaders: PersistentList<ElectedLeader>;
  readonly stored: PersistentList<readonly EntryWithPreviousTerm[]>;
  readonly committed: PersistentList<FirstSeenEntry>;
  readonly applied: PersistentList<FirstSeenEntry>;
  readonly clients: ClientGuaranteeState;
  readonly violations: readonly SafetyViolation[];
}

/** True if a node has ever committed this entry at an index. */
export function wasEverCommitted(
  { committed }: SafetyCheckerState,
  index: number,
  { term }: Entry,
): boolean {
  return index <= committed.length && committed.at(index).entry.term === term;
}

export const EMPTY_SAFETY_CHECKER_STATE: SafetyCheckerState = {
  leaders: PersistentList.empty,
  stored: PersistentList.empty,
  committed: PersistentList.empty,
  applied: PersistentList.empty,
  clients: {
    newest: { index: 0, node: '' },
    reads: [],
    numbers: PersistentMap.empty,
    executedAt: PersistentMap.empty,
  },
  violations: [],
  hasImpossibleDisks: false,
};

/** The parts of a world that the check reads. States and replies are only checked with capabilities. */
export interface SafetyCheckedCluster
  extends Pick<World, 'time' | 'events'>, Partial<Pick<World, 'capabilities'>> {
  readonly servers: readonly SafetyCheckedServer[];
  readonly event?: Pick<World['event'], 'facts'>;
}

export interface SafetyCheckedServer extends Partial<ReplicatedState> {
  readonly node: RaftNode;
}

export function withViolation(
  safety: SafetyCheckerState,
  world: SafetyCheckedCluster,
  property: SafetyProperty,
  nodes: readonly NodeId[],
  term: number,
  index: number | null,
  details?: Pick<SafetyViolation, 'differs' | 'first' | 'earlierLog'>,
): SafetyCheckerState {
  const { time: at, events: event } = world;
  const violation = { property, at, event, nodes, term, index, ...details };
  return { ...safety, violations: [...safety.violations, violation] };
}

/** Placeholder for an entry that was already in a snapshot when the check first saw a real cluster. */
export const COMPACTED_ENTRY_PLACEHOLDER: FirstSeenEntry = {
  entry: { term: 0, command: '' },
  node: '',
  term: 0,
};

export const matchesFirstSeenEntry = (firstSeen: FirstSeenEntry, entry: Entry): boolean =>
  firstSeen === COMPACTED_ENTRY_PLACEHOLDER || isSameEntry(firstSeen.entry, entry);

/**
 * True if a log has this entry at an index. If a snapshot covers the index, only terms can be compared: the snapshot
 * must end in the entry's term or a later term.
 */
export function logContainsEntry(log: Log, index: number, firstSeen: FirstSeenEntry): boolean {
  if (firstSeen === COMPACTED_ENTRY_PLACEHOLDER) return true;
  if (index > log.start)
    return index <= log.length && matchesFirstSeenEntry(firstSeen, log.at(index));
  const [snapshotTerm, { term }] = [log.snapshot?.lastIncludedTerm ?? 0, firstSeen.entry];
  return index === log.start ? snapshotTerm === term : snapshotTerm >= term;
}
