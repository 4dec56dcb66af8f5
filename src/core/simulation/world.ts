import type { LineEdits } from '../edits/editable-lines.js';
import { NO_EDITS, withEdits } from '../edits/with-edits.js';
import { withBug, type BugName } from '../edits/bugs.js';
import {
  resolveCapabilities,
  withCapabilities,
  type CapabilityName,
} from '../raft/capabilities.js';
import { EMPTY_CONFIGURATION } from '../raft/configuration.js';
import { nextDeadline, type NodeId, type RaftNode, type Timer } from '../raft/node.js';
import type { Rules } from '../raft/rules.js';
import { withUneditedReplay } from '../server/replay-rules.js';
import { isSnapshotDue } from '../server/step-server.js';
import {
  createRaftServer,
  startRaftServer,
  type DiskContents,
  type RaftServer,
} from '../server/raft-server.js';
import type { CommandSource, SimulationCommand, TimedCommand } from './command.js';
import { exchangeDueAt, type Exchange } from './exchange.js';
import type { Fact } from './facts.js';
import {
  DEFAULT_SETTINGS,
  isInRange,
  SETTING_LIMITS,
  RULE_PRESETS,
  DEFAULT_ENTRIES_PER_SNAPSHOT,
  type RulePresetName,
  type NumberRange,
  type SimulationSettings,
} from './settings.js';
import { stepClockAndTimeoutsFor } from './step-time.js';
import { asInitialLeader } from './initial-leader.js';

export { stepClockAndTimeoutsFor };

/** The last event of a world, with its results. */
export type WorldEvent = { readonly facts: readonly Fact[] } & (
  | { readonly kind: 'start'; readonly leader?: NodeId }
  /** A node acts by itself: one of its timers expires, or it takes a snapshot. */
  | { readonly kind: 'timer'; readonly node: NodeId }
  | { readonly kind: 'message'; readonly exchange: Exchange }
  | { readonly kind: 'command'; readonly command: SimulationCommand; readonly by: CommandSource }
);

/**
 * A cluster, its network, clients and clock at one moment, as an immutable value. The same seed and commands lead to
 * the same worlds, to the last bit. Times are whole ms since the run began.
 */
export interface World {
  readonly seed: number;
  readonly preset: RulePresetName;
  /** The cluster's additions to Figure 2. Fixed for its life. */
  readonly capabilities: readonly CapabilityName[];
  /** Edited lines of Figure 2, which all nodes follow. */
  readonly edits: LineEdits;
  /** See `Origin.uneditedReplay`. */
  readonly uneditedReplay?: boolean | undefined;
  /** See `Origin.ignoresSendOrder`. */
  readonly ignoresSendOrder?: boolean | undefined;
  readonly settings: SimulationSettings;
  readonly time: number;
  /** Number of events since the start. */
  readonly events: number;
  readonly servers: readonly RaftServer[];
  /** The unfinished exchanges (each a request and its reply), sorted by the time of their next event. */
  readonly exchanges: readonly Exchange[];
  readonly nextExchangeId: number;
  /** Links that are cut, each as `linkName(from, to)`. */
  readonly cuts: readonly string[];
  /** Differences between nodes or links: link quality, clock speed, and bugs. */
  readonly oddities: LinkAndNodeOverrides;
  /** The automatic requests; null if there are none. */
  readonly stream: PeriodicClientRequests | null;
  /** The random faults: their strength from 0 to 1, and the time of the next one. */
  readonly weather: RandomFaultSchedule | null;
  /** Scripted commands that are still to come, earliest first. */
  readonly agenda: readonly TimedCommand[];
  readonly event: WorldEvent;
}

/** Settings for single links and nodes. Usually all empty. */
export interface LinkAndNodeOverrides {
  /** Links with their own latency or loss, by `linkName`. */
  readonly links: Readonly<Record<string, LinkQuality>>;
  /** Clock speeds, where 1 is normal. */
  readonly clocks: Readonly<Record<NodeId, number>>;
  readonly mistakes: Readonly<Record<NodeId, BugName>>;
  /** The election timer that `set-timer` last gave each node. It may have been replaced since. */
  readonly timers?: Readonly<Record<NodeId, Timer>>;
}

/** True while a node still has the election timer that `set-timer` gave it. */
export const hasManualTimer = ({ oddities }: World, { id, electionTimer }: RaftNode): boolean =>
  oddities.timers?.[id] === electionTimer;

export interface LinkQuality {
  readonly latency: NumberRange | null;
  readonly loss: number | null;
}

export interface PeriodicClientRequests {
  readonly to: NodeId;
  readonly every: number;
  readonly next: number;
  /** Number of requests sent so far. */
  readonly sent: number;
}

export interface RandomFaultSchedule {
  readonly strength: number;
  readonly next: number;
}

const NO_OVERRIDES: LinkAndNodeOverrides = { links: {}, clocks: {}, mistakes: {} };

/** The initial content of a node's disk. `committed` counts the entries that were committed before the run began. */
export interface InitialDisk extends Omit<DiskContents, 'snapshot'> {
  readonly committed?: number;
}

/** The starting point of a run. Everything but the seed has a default. */
export interface Origin {
  readonly seed: number;
  readonly nodes?: number;
  readonly preset?: RulePresetName;
  readonly capabilities?: readonly CapabilityName[];
  /** The first voters. The other nodes run, and wait to be added. Default: all. */
  readonly members?: readonly NodeId[];
  readonly edits?: LineEdits;
  readonly settings?: Partial<SimulationSettings>;
  /** Initial disks, S1's first. Other nodes start with empty ones. */
  readonly disks?: readonly InitialDisk[];
  /** The server that starts as leader of the term on its disk. The disks must pass `findInitialLeaderProblem`. */
  readonly leader?: NodeId;
  /** True if a program wrote the agenda, and chose the timeouts only to keep other elections from starting. */
  readonly generated?: boolean | undefined;
  /** True if servers ignore edited lines when they replay their logs. Only an older file needs it. */
  readonly uneditedReplay?: boolean | undefined;
  /**
   * True if leaders recognize a late rejection by its time alone (see `send-order.ts`), until a command has
   * `usesSendOrder`. Only an older file needs it.
   */
  readonly ignoresSendOrder?: boolean | undefined;
  readonly agenda?: readonly TimedCommand[];
}

/** The parts of a cluster's setup that a comparison replaces. `capabilities` is the whole new list. */
export type SetupChange = Pick<Origin, 'preset' | 'capabilities' | 'settings'>;

/** A change to compare, and the seed of the pair of runs to show. Without a seed, the run itself is shown. */
export type ComparisonChoice = SetupChange & { readonly seed?: number };

/** A new cluster at time 0. Throws a RangeError for an invalid number of nodes, members or capabilities. */
export function createWorld(origin: Origin): World {
  const { seed, nodes = 3, preset = 'figure-2', disks = [], agenda = [] } = origin;
  const { capabilities = [], edits = NO_EDITS, members } = origin;
  const [min, max] = SETTING_LIMITS.nodes;
  if (!isValidClusterSize(nodes)) {
    throw new RangeError(`a cluster has ${min} to ${max} nodes, not ${nodes}`);
  }
  if (!areValidMembers(members, nodes))
    throw new RangeError(`members must be different nodes from S1 to S${nodes}`);
  if (!areValidCapabilities(capabilities))
    throw new RangeError(`a cluster cannot have the capabilities ${capabilities.join(', ')}`);
  const settings = { ...DEFAULT_SETTINGS, ...origin.settings };
  const cluster = { nodes, preset, capabilities, edits, disks };
  const world: World = {
    seed,
    uneditedReplay: origin.uneditedReplay,
    ignoresSendOrder: origin.ignoresSendOrder,
    settings,
    time: 0,
    events: 0,
    nextExchangeId: 1,
    ...createClusterState(seed, settings, cluster, 0, members),
    agenda: agenda.toSorted((a, b) => a.at - b.at),
    event: { kind: 'start', facts: [] },
  };
  return origin.leader === undefined ? world : withInitialLeader(world, origin.leader);
}

function withInitialLeader(world: World, leader: NodeId): World {
  const index = world.servers.findIndex(({ id }) => id === leader);
  const server = world.servers[index];
  if (server === undefined) throw new RangeError(`the leader ${leader} is not in the cluster`);
  const time = stepClockAndTimeoutsFor(world.seed, world.settings, index, 0);
  const node = asInitialLeader(server.node, time, rulesOf(world));
  const servers = world.servers.with(index, { ...server, node });
  return { ...world, servers, event: { kind: 'start', leader, facts: [] } };
}

/** The leader that a run starts with, if this is its first world. */
export function initialLeaderOf({ event, servers }: World): RaftNode | undefined {
  return servers.find(({ id }) => event.kind === 'start' && id === event.leader)?.node;
}

export function isValidClusterSize(nodes: number): boolean {
  return Number.isInteger(nodes) && isInRange(nodes, SETTING_LIMITS.nodes);
}

/** True if `members` is undefined, or is a non-empty list of distinct nodes of the cluster. */
export function areValidMembers(members: readonly NodeId[] | undefined, nodes: number): boolean {
  if (members === undefined) return true;
  const named = NODE_IDS.slice(0, nodes).filter((id) => members.includes(id));
  return named.length > 0 && named.length === members.length;
}

export function areValidCapabilities(names: readonly CapabilityName[]): boolean {
  return resolveCapabilities(names) !== null;
}

const NODE_IDS: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8', 'S9'];

/** The parts of a world that belong to a cluster, with all nodes just started and nothing in flight. */
export function createClusterState(
  seed: number,
  settings: SimulationSettings,
  cluster: Required<Pick<Origin, 'nodes' | 'preset' | 'capabilities' | 'edits' | 'disks'>>,
  now: number,
  members?: readonly NodeId[],
) {
  const { nodes, preset, disks, edits } = cluster;
  const capabilities = resolveCapabilities(cluster.capabilities) ?? [];
  const ids = NODE_IDS.slice(0, nodes);
  const peersOf = (id: NodeId) => ids.filter((other) => other !== id);
  const voters = ids.filter((id) => members?.includes(id) ?? true);
  const firstConfiguration = voters.length === nodes ? null : { voters: [voters], learners: [] };
  const serverAt = (id: NodeId, i: number) =>
    createRaftServer(
      id,
      peersOf(id),
      disks[i],
      voters.includes(id) ? firstConfiguration : EMPTY_CONFIGURATION,
    );
  const exchanges: readonly Exchange[] = [];
  const cuts: readonly string[] = [];
  const rules = withEdits(withCapabilities(RULE_PRESETS[preset], capabilities), edits, nodes);
  return {
    preset,
    capabilities,
    edits,
    servers: ids.map((id, i) =>
      startRaftServer(serverAt(id, i), stepClockAndTimeoutsFor(seed, settings, i, now, 1), rules),
    ),
    exchanges,
    cuts,
    oddities: NO_OVERRIDES,
    stream: null,
    weather: null,
  };
}

/** The rules of the cluster, or of one node, which may have a bug. */
export function rulesOf(
  { preset, capabilities, edits, uneditedReplay, oddities, servers }: World,
  id?: NodeId,
): Rules {
  const base = withCapabilities(RULE_PRESETS[preset], capabilities);
  const rules = withEdits(
    uneditedReplay === true ? withUneditedReplay(base) : base,
    edits,
    servers.length,
  );
  const bug = id === undefined ? undefined : oddities.mistakes[id];
  return bug === undefined ? rules : withBug(rules, bug);
}

/** The time of the next event; Infinity if there will be none. */
export function nextEventAt(world: World): number {
  if (findServerDueForSnapshot(world) !== undefined) return world.time;
  const exchange = world.exchanges[0];
  let next = Math.min(
    world.agenda[0]?.at ?? Infinity,
    world.stream?.next ?? Infinity,
    world.weather?.next ?? Infinity,
    exchange === undefined ? Infinity : exchangeDueAt(exchange),
  );
  for (const server of world.servers) next = Math.min(next, serverDeadline(server));
  // Never return a past time. Events that became due while a process was paused happen when it resumes.
  return Math.max(world.time, next);
}

/**
 * Returns a server that is due to take a snapshot. The snapshot is a separate event, so that the safety checks see each
 * entry first.
 */
export function findServerDueForSnapshot({
  capabilities,
  servers,
  settings,
}: World): RaftServer | undefined {
  if (!capabilities.includes('snapshots')) return undefined;
  return servers.find((server) =>
    isSnapshotDue(server, settings.snapshotAfter ?? DEFAULT_ENTRIES_PER_SNAPSHOT),
  );
}

/** The time of a process's next timer. A frozen process has none. */
export function serverDeadline({ status, node }: RaftServer): number {
  return status === 'paused' ? Infinity : nextDeadline(node);
}

export function findServer(world: World, id: NodeId): RaftServer | undefined {
  return world.servers.find((server) => server.id === id);
}

/** All nodes that consider themselves leader. There can be several until an old one hears of its successor. */
export function findAllLeaders(world: World): readonly RaftServer[] {
  return world.servers.filter(({ node }) => node.leadership !== null);
}

/** The running leader with the highest term, which clients should ask. */
export function findLeader(world: World): RaftServer | null {
  let leader: RaftServer | null = null;
  for (const server of world.servers) {
    if (server.node.leadership === null) continue;
    if (leader === null || server.node.currentTerm > leader.node.currentTerm) leader = server;
  }
  return leader;
}

export function startsNewCluster({ event }: World): boolean {
  return event.kind !== 'message' && event.facts[0]?.kind === 'cluster-begun';
}

export function linkName(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}

/** Returns the range of ms that a message takes in one direction of a link. */
export function latencyOf({ oddities, settings }: World, from: NodeId, to: NodeId): NumberRange {
  return oddities.links[linkName(from, to)]?.latency ?? settings.latency;
}
