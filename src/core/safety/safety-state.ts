import type { CapabilityName } from '../raft/capabilities.js';
import { sameEntry, type Entry, type Log } from '../raft/log.js';
import type { NodeId, RaftNode } from '../raft/node.js';
import { Sequence } from '../util/persistent-list.js';
import type { State } from '../server/state.js';
import type { World } from '../simulation/world.js';

/** The five properties of the paper's Figure 3, in its order. */
export const PROPERTIES = [
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
] as const;

/** The guarantees that capabilities give to clients (D§6.3, D§6.4), each with its capability. */
const GUARANTEES = [
  ['fresh-reads', 'read-index'],
  ['exactly-once', 'sessions'],
] as const;

export type Property = (typeof PROPERTIES)[number] | (typeof GUARANTEES)[number][0];

/** The properties that are checked in a cluster. */
export function propertiesOf(capabilities: readonly CapabilityName[]): readonly Property[] {
  const given = GUARANTEES.filter(([, capability]) => capabilities.includes(capability));
  return [...PROPERTIES, ...given.map(([property]) => property)];
}

/** A violation of a property: the event, the nodes involved, and the index and term. */
export interface Violation {
  readonly property: Property;
  readonly at: number;
  readonly event: number;
  readonly nodes: readonly NodeId[];
  readonly term: number;
  /** The log index; null for Election Safety. For a stale read, that of the write that it missed. */
  readonly index: number | null;
  /** For a stale read, and for states that differ after the same entries: a key and its value at each of the nodes. */
  readonly differs?: {
    readonly key: string;
    readonly values: readonly [string | null, string | null];
  };
  /** For a command that was executed twice: the index of the first time. */
  readonly first?: number;
}

export interface Elected {
  readonly node: NodeId;
  readonly term: number;
  readonly log: Log;
}

/** One of the different entries ever stored at an index, and the term of the entry before it. */
export interface Stored {
  readonly entry: Entry;
  readonly previousTerm: number;
  readonly node: NodeId;
}

/** An entry with the first node that committed or applied it, and that node's term at the time. */
export interface Settled {
  readonly entry: Entry;
  readonly node: NodeId;
  readonly term: number;
  /** With capabilities: the node's keys and values, if this was the last entry that it applied in that event. */
  readonly machine?: State['machine'];
}

/** A reply to a client that reflects the log up to an index. */
export interface Replied {
  readonly index: number;
  readonly node: NodeId;
}

/** The part of the past that concerns the guarantees to clients. */
export interface Clients {
  readonly newest: Replied;
  /** Open reads, each with the newest reply at its start. */
  readonly reads: readonly (Replied & { readonly call: number })[];
  /** For each client: its highest applied number, and the index of that entry. */
  readonly numbers: ReadonlyMap<string, { readonly sequence: number; readonly index: number }>;
}

/** Everything about the past that is needed to check later events. */
export interface Safety {
  /** In order of their terms. */
  readonly leaders: Sequence<Elected>;
  readonly stored: Sequence<readonly Stored[]>;
  readonly committed: Sequence<Settled>;
  readonly applied: Sequence<Settled>;
  readonly clients: Clients;
  readonly violations: readonly Violation[];
}

/** True if a node has ever committed this entry at an index. */
export function hasCommitted({ committed }: Safety, index: number, { term }: Entry): boolean {
  return index <= committed.length && committed.at(index).entry.term === term;
}

export const nothingSeen: Safety = {
  leaders: Sequence.empty,
  stored: Sequence.empty,
  committed: Sequence.empty,
  applied: Sequence.empty,
  clients: { newest: { index: 0, node: '' }, reads: [], numbers: new Map() },
  violations: [],
};

/** The parts of a world that the check reads. States and replies are only checked with capabilities. */
export interface Sight
  extends Pick<World, 'time' | 'events'>, Partial<Pick<World, 'capabilities'>> {
  readonly servers: readonly Sighted[];
  readonly event?: Pick<World['event'], 'facts'>;
}

export interface Sighted extends Partial<State> {
  readonly node: RaftNode;
}

export function broken(
  safety: Safety,
  world: Sight,
  property: Property,
  nodes: readonly NodeId[],
  term: number,
  index: number | null,
  details?: Pick<Violation, 'differs' | 'first'>,
): Safety {
  const violation = {
    property,
    at: world.time,
    event: world.events,
    nodes,
    term,
    index,
    ...details,
  };
  return { ...safety, violations: [...safety.violations, violation] };
}

/** Placeholder for an entry that was already in a snapshot when the check first saw a real cluster. */
export const UNSEEN: Settled = { entry: { term: 0, command: '' }, node: '', term: 0 };

export const agrees = (settled: Settled, entry: Entry): boolean =>
  settled === UNSEEN || sameEntry(settled.entry, entry);

/** True if a log has this entry at an index. A snapshot can only contain it if it ends in that term or a later one. */
export function holds(log: Log, index: number, settled: Settled): boolean {
  if (settled === UNSEEN) return true;
  if (index > log.start) return index <= log.length && agrees(settled, log.at(index));
  const [own, { term }] = [log.snapshot?.lastIncludedTerm ?? 0, settled.entry];
  return index === log.start ? own === term : own >= term;
}
