import type { Edits } from '../edits/lines.js';
import { NO_EDITS, withEdits } from '../edits/with-edits.js';
import { withMistake, type MistakeName } from '../edits/bugs.js';
import {
  resolveCapabilities,
  withCapabilities,
  type CapabilityName,
} from '../raft/capabilities.js';
import { NO_MEMBERS } from '../raft/configuration.js';
import { nextDeadline, type NodeId } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';
import { isSnapshotDue } from '../server/serve.js';
import { newServer, start, type Disk, type Server } from '../server/server.js';
import type { Actor, Command, Timed } from './command.js';
import { dueAt, type Exchange } from './exchange.js';
import type { Fact } from './facts.js';
import {
  defaultSettings,
  fits,
  limits,
  presets,
  SNAPSHOT_AFTER,
  type PresetName,
  type Range,
  type Settings,
} from './settings.js';
import { timing } from './timing.js';

export { timing };

/** The last event of a world, with its results. */
export type Event = { readonly facts: readonly Fact[] } & (
  | { readonly kind: 'start' }
  /** A node acts by itself: one of its timers expires, or it takes a snapshot. */
  | { readonly kind: 'timer'; readonly node: NodeId }
  | { readonly kind: 'message'; readonly exchange: Exchange }
  | { readonly kind: 'command'; readonly command: Command; readonly by: Actor }
);

/**
 * A cluster, its network, clients and clock at one moment, as an immutable value. The same seed and commands lead to
 * the same worlds, to the last bit. Times are whole ms since the run began.
 */
export interface World {
  readonly seed: number;
  readonly preset: PresetName;
  /** The cluster's additions to Figure 2. Fixed for its life. */
  readonly capabilities: readonly CapabilityName[];
  /** Edited lines of Figure 2, which all nodes follow. */
  readonly edits: Edits;
  readonly settings: Settings;
  readonly time: number;
  /** Number of events since the start. */
  readonly events: number;
  readonly servers: readonly Server[];
  /** Open exchanges, ordered by their next event. */
  readonly exchanges: readonly Exchange[];
  readonly nextExchangeId: number;
  /** Links that are cut, each as `linkName(from, to)`. */
  readonly cuts: readonly string[];
  /** Differences between nodes or links: link quality, clock speed, and bugs. */
  readonly oddities: Oddities;
  /** The automatic requests; null if there are none. */
  readonly stream: Stream | null;
  /** The random faults: their strength from 0 to 1, and the time of the next one. */
  readonly weather: Weather | null;
  /** Scripted commands that are still to come, earliest first. */
  readonly agenda: readonly Timed[];
  readonly event: Event;
}

/** Settings for single links and nodes. Usually all empty. */
export interface Oddities {
  /** Links with their own latency or loss, by `linkName`. */
  readonly links: Readonly<Record<string, LinkQuality>>;
  /** Clock speeds, where 1 is normal. */
  readonly clocks: Readonly<Record<NodeId, number>>;
  readonly mistakes: Readonly<Record<NodeId, MistakeName>>;
}

export interface LinkQuality {
  readonly latency: Range | null;
  readonly loss: number | null;
}

export interface Stream {
  readonly to: NodeId;
  readonly every: number;
  readonly next: number;
  /** Number of requests sent so far. */
  readonly sent: number;
}

export interface Weather {
  readonly strength: number;
  readonly next: number;
}

export const nothingOdd: Oddities = { links: {}, clocks: {}, mistakes: {} };

/** The initial content of a node's disk. `committed` counts the entries that were committed before the run began. */
export interface FirstDisk extends Omit<Disk, 'snapshot'> {
  readonly committed?: number;
}

/** The starting point of a run. Everything but the seed has a default. */
export interface Origin {
  readonly seed: number;
  readonly nodes?: number;
  readonly preset?: PresetName;
  readonly capabilities?: readonly CapabilityName[];
  /** The first voters. The other nodes run, and wait to be added. Default: all. */
  readonly members?: readonly NodeId[];
  readonly edits?: Edits;
  readonly settings?: Partial<Settings>;
  /** Initial disks, S1's first. Other nodes start with empty ones. */
  readonly disks?: readonly FirstDisk[];
  readonly agenda?: readonly Timed[];
}

/** A new cluster at time 0. Throws a RangeError for an invalid number of nodes, members or capabilities. */
export function createWorld(origin: Origin): World {
  const { seed, nodes = 3, preset = 'figure-2', disks = [], agenda = [] } = origin;
  const { capabilities = [], edits = NO_EDITS, members } = origin;
  const [min, max] = limits.nodes;
  if (!isClusterSize(nodes)) {
    throw new RangeError(`a cluster has ${min} to ${max} nodes, not ${nodes}`);
  }
  if (!areMembers(members, nodes))
    throw new RangeError(`members must be different nodes from S1 to S${nodes}`);
  if (!areCapabilities(capabilities))
    throw new RangeError(`a cluster cannot have the capabilities ${capabilities.join(', ')}`);
  const settings = { ...defaultSettings, ...origin.settings };
  return {
    seed,
    settings,
    time: 0,
    events: 0,
    nextExchangeId: 1,
    ...freshCluster(seed, settings, { nodes, preset, capabilities, edits, disks }, 0, members),
    agenda: agenda.toSorted((a, b) => a.at - b.at),
    event: { kind: 'start', facts: [] },
  };
}

export function isClusterSize(nodes: number): boolean {
  return Number.isInteger(nodes) && fits(nodes, limits.nodes);
}

/** True for at least one node of a cluster, each named once, and for the default. */
export function areMembers(members: readonly NodeId[] | undefined, nodes: number): boolean {
  if (members === undefined) return true;
  const named = NAMES.slice(0, nodes).filter((id) => members.includes(id));
  return named.length > 0 && named.length === members.length;
}

export function areCapabilities(names: readonly CapabilityName[]): boolean {
  return resolveCapabilities(names) !== null;
}

const NAMES: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8', 'S9'];

/** The parts of a world that belong to a cluster, with all nodes just started and nothing in flight. */
export function freshCluster(
  seed: number,
  settings: Settings,
  {
    nodes,
    preset,
    disks,
    edits,
    ...wanted
  }: Required<Pick<Origin, 'nodes' | 'preset' | 'capabilities' | 'edits' | 'disks'>>,
  now: number,
  members?: readonly NodeId[],
) {
  const capabilities = resolveCapabilities(wanted.capabilities) ?? [];
  const ids = NAMES.slice(0, nodes);
  const peersOf = (id: NodeId) => ids.filter((other) => other !== id);
  const voters = ids.filter((id) => members?.includes(id) ?? true);
  const first = voters.length === nodes ? null : { voters: [voters], learners: [] };
  const serverAt = (id: NodeId, i: number) =>
    newServer(id, peersOf(id), disks[i], voters.includes(id) ? first : NO_MEMBERS);
  const exchanges: readonly Exchange[] = [];
  const cuts: readonly string[] = [];
  const rules = withEdits(withCapabilities(presets[preset], capabilities), edits);
  return {
    preset,
    capabilities,
    edits,
    servers: ids.map((id, i) => start(serverAt(id, i), timing(seed, settings, i, now, 1), rules)),
    exchanges,
    cuts,
    oddities: nothingOdd,
    stream: null,
    weather: null,
  };
}

/** The rules of the cluster, or of one node, which may have a bug. */
export function rulesOf({ preset, capabilities, edits, oddities }: World, id?: NodeId): Rules {
  const rules = withEdits(withCapabilities(presets[preset], capabilities), edits);
  const mistake = id === undefined ? undefined : oddities.mistakes[id];
  return mistake === undefined ? rules : withMistake(rules, mistake);
}

/** The time of the next event; Infinity if there will be none. */
export function nextEventAt(world: World): number {
  if (compacting(world) !== undefined) return world.time;
  const exchange = world.exchanges[0];
  let next = Math.min(
    world.agenda[0]?.at ?? Infinity,
    world.stream?.next ?? Infinity,
    world.weather?.next ?? Infinity,
    exchange === undefined ? Infinity : dueAt(exchange),
  );
  for (const server of world.servers) next = Math.min(next, deadlineOf(server));
  // Events that became due while a process was frozen happen when it resumes.
  return Math.max(world.time, next);
}

/** A server that is about to take a snapshot by itself. That is an event of its own, so that checks see each entry. */
export function compacting({ capabilities, servers, settings }: World): Server | undefined {
  if (!capabilities.includes('snapshots')) return undefined;
  return servers.find((server) => isSnapshotDue(server, settings.snapshotAfter ?? SNAPSHOT_AFTER));
}

/** The time of a process's next timer. A frozen process has none. */
export function deadlineOf({ status, node }: Server): number {
  return status === 'paused' ? Infinity : nextDeadline(node);
}

export function serverOf(world: World, id: NodeId): Server | undefined {
  return world.servers.find((server) => server.id === id);
}

/** All nodes that consider themselves leader. There can be several until an old one hears of its successor. */
export function leadersOf(world: World): readonly Server[] {
  return world.servers.filter(({ node }) => node.leadership !== null);
}

/** The running leader with the highest term, which clients should ask. */
export function leaderOf(world: World): Server | null {
  let leader: Server | null = null;
  for (const server of world.servers) {
    if (server.node.leadership === null) continue;
    if (leader === null || server.node.currentTerm > leader.node.currentTerm) leader = server;
  }
  return leader;
}

export function beginsCluster({ event }: World): boolean {
  return event.kind !== 'message' && event.facts[0]?.kind === 'cluster-begun';
}

export function linkName(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}
