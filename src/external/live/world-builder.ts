import {
  nodeSeenFact,
  neverReachedServer,
  asUnreachableServer,
} from '../observed/unreachable-servers.js';
import { applyObservedEvent, type ObservedExchangeChanges } from '../observed/observed-event.js';
import { CAPABILITY_NAMES } from '../../core/raft/capabilities.js';
import type { NodeId } from '../../core/raft/node.js';
import type { NodeStepEvent } from '../../core/server/node-step-event.js';
import { isServerRunning, type RaftServer } from '../../core/server/raft-server.js';
import type { Fact, WorldFact } from '../../core/simulation/facts.js';
import type { RulePresetName, SimulationSettings } from '../../core/simulation/settings.js';
import { createWorld, linkName, type World } from '../../core/simulation/world.js';
import { nodeOfLiveEvent, type LiveEvent } from './event-queue.js';
import type { LiveNodeInfo } from './parse-node-responses.js';
import {
  serverFromReportedState,
  type ProcessToRunTimeConverter,
} from './convert-reported-state.js';
import { RpcMatcher, type ExchangeLookahead } from './rpc-matcher.js';

/** The capabilities and the disk that a process was started with. */
export type LiveNodeSetup = Pick<LiveNodeInfo, 'capabilities' | 'disk'>;

/** The latest known state of a process, which the world may not show yet. */
interface KnownProcess {
  readonly server: RaftServer;
  /** Its latest boot ID; null if it was never seen. */
  readonly boot: string | null;
  readonly seq: number;
  /**
   * Caches the times in the state, converted from the process's clock to the run's, so that a clock correction changes
   * no state.
   */
  readonly times?: ReadonlyMap<number, number>;
  readonly cut: readonly NodeId[];
  /** How to report the process when it next appears, or null if it is already visible. */
  readonly how: Extract<WorldFact, { kind: 'node-seen' }>['how'] | null;
}

/** Builds a world from each step that the live processes report. */
export class LiveWorldBuilder {
  #world: World;
  readonly #known = new Map<NodeId, KnownProcess>();
  /**
   * The setup of each process. `#latestSetups` is from the latest connection, and `#shownSetups` from when the process
   * last appeared in the world.
   */
  readonly #latestSetups = new Map<NodeId, LiveNodeSetup>();
  readonly #shownSetups = new Map<NodeId, LiveNodeSetup>();
  readonly #rpcMatcher: RpcMatcher;

  /** Starts with a cluster of which only the names and timer settings are known. */
  constructor(
    ids: readonly NodeId[],
    settings: SimulationSettings,
    lookahead: ExchangeLookahead,
    preset: RulePresetName = 'memory-only',
  ) {
    for (const id of ids) {
      const peers = ids.filter((other) => other !== id);
      this.#known.set(id, neverSeenProcess(neverReachedServer(id, peers)));
    }
    const servers = [...this.#known.values()].map(({ server }) => server);
    this.#world = { ...createWorld({ seed: 0, preset, settings }), servers };
    this.#rpcMatcher = new RpcMatcher(this.#world, lookahead);
  }

  get world(): World {
    return this.#world;
  }

  /** Adds a process that has joined the cluster, and has not been reached yet. */
  addNode(id: NodeId): World {
    if (this.#known.has(id)) return this.#world;
    const server = neverReachedServer(id, [...this.#known.keys()]);
    this.#known.set(id, neverSeenProcess(server));
    this.#world = { ...this.#world, servers: [...this.#world.servers, server] };
    return this.#advanceWorld(this.#world.time, id, []);
  }

  recordSetup(node: NodeId, setup: LiveNodeSetup): void {
    this.#latestSetups.set(node, setup);
  }

  /** Adds an event without showing it, because it happened before the run or arrived far too late. */
  applySilently(event: LiveEvent, toRunTime: ProcessToRunTimeConverter): void {
    const node = nodeOfLiveEvent(event);
    const known = this.#known.get(node);
    if (known === undefined) return;
    const after =
      event.kind === 'gone'
        ? afterDisconnect(known)
        : afterReportedStep(known, event.step, toRunTime);
    if (after === known) return;
    this.#known.set(node, { ...after, how: after.how ?? 'again' });
  }

  /** Shows the latest known state of a process; the same world if it is already visible. */
  revealNode(node: NodeId, at: number): World {
    const known = this.#known.get(node);
    if (known?.how == null || known.server.status === 'unreachable') return this.#world;
    return this.#advanceWorld(at, node, this.#appearanceFacts(node));
  }

  /** The world after a step; the same one if nothing changed. */
  applyEvent(event: LiveEvent, at: number, toRunTime: ProcessToRunTimeConverter): World {
    const node = nodeOfLiveEvent(event);
    const before = this.#known.get(node);
    if (before === undefined) return this.#world;
    if (event.kind === 'gone') {
      if (before.server.status === 'unreachable') return this.#world;
      this.#known.set(node, afterDisconnect(before));
      return this.#advanceWorld(at, node, [{ kind: 'node-out-of-reach', node }]);
    }
    const after = afterReportedStep(before, event.step, toRunTime);
    if (after === before) return this.#world;
    this.#known.set(node, after);
    const facts = this.#appearanceFacts(node);
    const matched = this.#rpcMatcher.matchStep(event.step, at, this.#world, facts, toRunTime);
    return this.#advanceWorld(at, node, matched.facts, matched);
  }

  #appearanceFacts(node: NodeId): readonly Fact[] {
    const known = this.#known.get(node);
    if (known?.how == null) return [];
    const { how, server } = known;
    this.#known.set(node, { ...known, how: null });
    const appearance = nodeSeenFact(server, how);
    const setup = this.#latestSetups.get(node) ?? {};
    const hasForgotten =
      this.#world.preset === 'memory-only' || setup.disk !== this.#shownSetups.get(node)?.disk;
    const isNewCluster =
      how === 'restarted' && hasForgotten && !this.#world.servers.some(isServerRunning);
    if (isNewCluster) this.#shownSetups.clear();
    this.#shownSetups.set(node, setup);
    this.#world = withSetups(this.#world, [...this.#shownSetups.values()]);
    return isNewCluster ? [this.#beginNewCluster(), appearance] : [appearance];
  }

  /**
   * Resets the world to a new cluster. This happens when all processes have ended, and then a process starts without
   * its old state. The new terms and entries cannot be compared with those of the old cluster.
   */
  #beginNewCluster(): Fact {
    const { servers, preset, capabilities } = this.#world;
    const unknown = servers.map(({ id, node }) => neverReachedServer(id, node.peers));
    this.#world = { ...this.#world, servers: unknown, exchanges: [] };
    return {
      kind: 'cluster-begun',
      by: 'script',
      nodes: servers.length,
      preset,
      ...(capabilities.length > 0 && { capabilities }),
    };
  }

  #advanceWorld(
    at: number,
    node: NodeId,
    facts: readonly Fact[],
    traffic: ObservedExchangeChanges = { input: { kind: 'start' } },
  ): World {
    const before = this.#world;
    const server = this.#known.get(node)?.server ?? null;
    const cuts = this.#currentCuts(before.cuts);
    this.#world = applyObservedEvent(before, { at, server, facts, traffic, cuts });
    return this.#world;
  }

  /** Returns the cut links. If a node has cut off a peer, both directions are cut. */
  #currentCuts(before: readonly string[]): readonly string[] {
    const links = [...this.#known].flatMap(([id, { cut }]) =>
      cut.flatMap((peer) => [linkName(id, peer), linkName(peer, id)]),
    );
    const same = links.length === before.length && links.every((link) => before.includes(link));
    return same ? before : [...new Set(links)];
  }
}

/**
 * Derives the cluster's setup from its processes. It has the union of their capabilities, and is memory-only if any of
 * them has no disk.
 */
function withSetups(world: World, setups: readonly LiveNodeSetup[]): World {
  const capabilityNames = new Set(setups.flatMap(({ capabilities = [] }) => capabilities));
  const capabilities = CAPABILITY_NAMES.filter((name) => capabilityNames.has(name));
  const disks = setups.map(({ disk }) => disk).filter((disk) => disk !== undefined);
  const preset = disks.includes(null) ? 'memory-only' : 'figure-2';
  return { ...world, capabilities, ...(disks.length > 0 && { preset }) };
}

function neverSeenProcess(server: RaftServer): KnownProcess {
  return { server, boot: null, seq: 0, cut: [], how: 'first' };
}

function afterDisconnect(known: KnownProcess): KnownProcess {
  return {
    ...known,
    server: asUnreachableServer(known.server),
    cut: [],
    how: known.how ?? 'again',
  };
}

/**
 * Returns a process's known state after a step. It is unchanged if the step is a duplicate or follows a missed step.
 */
function afterReportedStep(
  known: KnownProcess,
  step: NodeStepEvent,
  toRunTime: ProcessToRunTimeConverter,
): KnownProcess {
  const { boot, seq, state, input } = step;
  const isSameBoot = known.boot === boot;
  const canBeApplied = seq === known.seq + 1 || input.kind === 'snapshot';
  if (isSameBoot && !canBeApplied) return known;
  const { id, node } = known.server;
  const times = new Map<number, number>();
  const convertOnce: ProcessToRunTimeConverter = (at) => {
    const runTime = (isSameBoot ? known.times?.get(at) : undefined) ?? toRunTime(at);
    times.set(at, runTime);
    return runTime;
  };
  const before = isSameBoot ? known.server : neverReachedServer(id, node.peers);
  const server = serverFromReportedState(before, state, convertOnce);
  if (server === null) return known;
  const howIfNew = known.boot === null ? 'first' : 'restarted';
  const how = isSameBoot ? known.how : howIfNew;
  return { server, boot, seq, times, cut: state.cut, how };
}
