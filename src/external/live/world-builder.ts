import { appears, neverSeen, outOfReach } from '../observed/processes.js';
import { worldAfter, type Traffic } from '../observed/observed-event.js';
import { CAPABILITIES } from '../../core/raft/capabilities.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Observation } from '../../core/server/event-stream.js';
import { isRunning, type Server } from '../../core/server/server.js';
import type { Fact, WorldFact } from '../../core/simulation/facts.js';
import type { PresetName, Settings } from '../../core/simulation/settings.js';
import { createWorld, linkName, type World } from '../../core/simulation/world.js';
import { nodeOf, type Heard } from './queue.js';
import type { Introduction } from './parse-events.js';
import { afterStep, type Placing } from './replica.js';
import { Wire, type Ahead } from './rpc-matcher.js';

/** The capabilities and the disk that a process was started with. */
export type Setup = Pick<Introduction, 'capabilities' | 'disk'>;

/** The latest known state of a process, which the world may not show yet. */
interface Known {
  readonly server: Server;
  /** Its latest boot ID; null if it was never seen. */
  readonly boot: string | null;
  readonly seq: number;
  /** The times in its state, from its clock to the run's. They stay, so that correcting a clock changes no state. */
  readonly times?: ReadonlyMap<number, number>;
  readonly cut: readonly NodeId[];
  /** The kind of report for its next appearance; null if it was visible all the time. */
  readonly how: Extract<WorldFact, { kind: 'node-seen' }>['how'] | null;
}

/** Builds a world from each step that the live processes report. */
export class Sight {
  #world: World;
  readonly #known = new Map<NodeId, Known>();
  /** Each process's setup at the latest connection, and when it last appeared in the world. */
  readonly #met = new Map<NodeId, Setup>();
  readonly #shown = new Map<NodeId, Setup>();
  readonly #wire: Wire;

  /** A cluster of which only the names and timer settings are known. */
  constructor(
    ids: readonly NodeId[],
    settings: Settings,
    ahead: Ahead,
    preset: PresetName = 'memory-only',
  ) {
    for (const id of ids) {
      const server = neverSeen(
        id,
        ids.filter((other) => other !== id),
      );
      this.#known.set(id, { server, boot: null, seq: 0, cut: [], how: 'first' });
    }
    const servers = [...this.#known.values()].map(({ server }) => server);
    this.#world = { ...createWorld({ seed: 0, preset, settings }), servers };
    this.#wire = new Wire(this.#world, ahead);
  }

  get world(): World {
    return this.#world;
  }

  /** Adds a process that has joined the cluster, and has not been reached yet. */
  add(id: NodeId): World {
    if (this.#known.has(id)) return this.#world;
    const server = neverSeen(id, [...this.#known.keys()]);
    this.#known.set(id, { server, boot: null, seq: 0, cut: [], how: 'first' });
    this.#world = { ...this.#world, servers: [...this.#world.servers, server] };
    return this.#become(this.#world.time, id, []);
  }

  meet(node: NodeId, setup: Setup): void {
    this.#met.set(node, setup);
  }

  /** Adds an event without showing it, because it happened before the run or arrived far too late. */
  fold(heard: Heard, place: Placing): void {
    const node = nodeOf(heard);
    const known = this.#known.get(node);
    if (known === undefined) return;
    const after = heard.kind === 'gone' ? gone(known) : told(known, heard.step, place);
    if (after === known) return;
    this.#known.set(node, { ...after, how: after.how ?? 'again' });
  }

  /** Shows the latest known state of a process; the same world if it is already visible. */
  show(node: NodeId, at: number): World {
    const known = this.#known.get(node);
    if (known?.how == null || known.server.status === 'unreachable') return this.#world;
    return this.#become(at, node, this.#greeting(node));
  }

  /** The world after a step; the same one if nothing changed. */
  take(heard: Heard, at: number, place: Placing): World {
    const node = nodeOf(heard);
    const before = this.#known.get(node);
    if (before === undefined) return this.#world;
    if (heard.kind === 'gone') {
      if (before.server.status === 'unreachable') return this.#world;
      this.#known.set(node, gone(before));
      return this.#become(at, node, [{ kind: 'node-out-of-reach', node }]);
    }
    const after = told(before, heard.step, place);
    if (after === before) return this.#world;
    this.#known.set(node, after);
    const greeting = this.#greeting(node);
    const taken = this.#wire.take(heard.step, at, this.#world, greeting, place);
    return this.#become(at, node, taken.facts, taken);
  }

  #greeting(node: NodeId): readonly Fact[] {
    const known = this.#known.get(node);
    if (known?.how == null) return [];
    const { how, server } = known;
    this.#known.set(node, { ...known, how: null });
    const seen = appears(server, how);
    const setup = this.#met.get(node) ?? {};
    const hasForgotten =
      this.#world.preset === 'memory-only' || setup.disk !== this.#shown.get(node)?.disk;
    const isAnother = how === 'restarted' && hasForgotten && !this.#world.servers.some(isRunning);
    if (isAnother) this.#shown.clear();
    this.#shown.set(node, setup);
    this.#world = runningAs(this.#world, [...this.#shown.values()]);
    return isAnother ? [this.#forget(), seen] : [seen];
  }

  /**
   * If no process is left, one that starts without its old state begins a new cluster, whose terms and entries cannot be
   * compared with the old ones.
   */
  #forget(): Fact {
    const { servers, preset, capabilities } = this.#world;
    const unknown = servers.map(({ id, node }) => neverSeen(id, node.peers));
    this.#world = { ...this.#world, servers: unknown, exchanges: [] };
    return {
      kind: 'cluster-begun',
      by: 'script',
      nodes: servers.length,
      preset,
      ...(capabilities.length > 0 && { capabilities }),
    };
  }

  #become(
    at: number,
    node: NodeId,
    facts: readonly Fact[],
    traffic: Traffic = { input: { kind: 'start' } },
  ): World {
    const before = this.#world;
    const server = this.#known.get(node)?.server ?? null;
    const cuts = this.#cuts(before.cuts);
    this.#world = worldAfter(before, { at, server, facts, traffic, cuts });
    return this.#world;
  }

  /** Links of a node that has cut off another carry nothing in either direction. */
  #cuts(before: readonly string[]): readonly string[] {
    const links = [...this.#known].flatMap(([id, { cut }]) =>
      cut.flatMap((peer) => [linkName(id, peer), linkName(peer, id)]),
    );
    const same = links.length === before.length && links.every((link) => before.includes(link));
    return same ? before : [...new Set(links)];
  }
}

/** A cluster has each capability that one of its processes has, and it has disks unless one of them has none. */
function runningAs(world: World, setups: readonly Setup[]): World {
  const named = new Set(setups.flatMap(({ capabilities = [] }) => capabilities));
  const capabilities = CAPABILITIES.filter((name) => named.has(name));
  const disks = setups.map(({ disk }) => disk).filter((disk) => disk !== undefined);
  const preset = disks.includes(null) ? 'memory-only' : 'figure-2';
  return { ...world, capabilities, ...(disks.length > 0 && { preset }) };
}

function gone(known: Known): Known {
  return { ...known, server: outOfReach(known.server), cut: [], how: known.how ?? 'again' };
}

/** The known state after a step. Unchanged if the step is already known, or continues one that was missed. */
function told(known: Known, step: Observation, place: Placing): Known {
  const { boot, seq, state, input } = step;
  const isSameRun = known.boot === boot;
  if (isSameRun && seq !== known.seq + 1 && input.kind !== 'snapshot') return known;
  const { id, node } = known.server;
  const times = new Map<number, number>();
  const placeOnce: Placing = (at) => {
    const placed = (isSameRun ? known.times?.get(at) : undefined) ?? place(at);
    times.set(at, placed);
    return placed;
  };
  const server = afterStep(isSameRun ? known.server : neverSeen(id, node.peers), state, placeOnce);
  if (server === null) return known;
  const how = isSameRun ? known.how : known.boot === null ? 'first' : 'restarted';
  return { server, boot, seq, times, cut: state.cut, how };
}
