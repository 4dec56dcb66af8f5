import type { RunDocument } from '../../src/core/history/run-file.js';
import { usual } from '../../src/core/history/run-schema.js';
import type { Action } from '../../src/core/history/run-source.js';
import type { NodeId, RaftNode } from '../../src/core/raft/node.js';
import { observe, seenIn, type Safety } from '../../src/core/safety/safety.js';
import type { Server } from '../../src/core/server/server.js';
import { advance } from '../../src/core/simulation/advance.js';
import { apply } from '../../src/core/simulation/apply.js';
import type { Command } from '../../src/core/simulation/command.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import {
  createWorld,
  leaderOf,
  nextEventAt,
  serverOf,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import { Witness } from './invariants.js';

/** Sender and receiver of the current message: `S1 → S2`. */
export function endsOfMessage({ phase, from, to }: Exchange): string {
  return phase === 'reply' ? `${to} → ${from}` : `${from} → ${to}`;
}

export type TimedFact = Fact & { readonly at: number };

/** A simulated run with helpers for tests. An `InvariantChecker` checks it until a disk is lost or a rule is replaced. */
export class Run {
  readonly facts: TimedFact[] = [];
  readonly #origin: Origin;
  readonly #actions: Action[] = [];
  /** The result of the program's own safety check. */
  safety: Safety;
  #world: World;
  #now = 0;
  #atOnce = 0;
  #witness: Witness | null;

  constructor(origin: Origin) {
    this.#origin = origin;
    this.#world = createWorld(origin);
    this.safety = seenIn(this.#world);
    this.#witness = witnessOf(this.#world);
  }

  get world(): World {
    return this.#world;
  }

  /** The current leader; throws without one. */
  get leader(): NodeId {
    const leader = leaderOf(this.#world);
    if (leader === null) throw new Error('no leader');
    return leader.id;
  }

  /** All nodes but the leader. */
  get others(): readonly NodeId[] {
    return this.#world.servers.map(({ id }) => id).filter((id) => id !== this.leader);
  }

  server(id: NodeId): Server {
    const server = serverOf(this.#world, id);
    if (server === undefined) throw new RangeError(`no server ${id}`);
    return server;
  }

  node(id: NodeId): RaftNode {
    return this.server(id).node;
  }

  /** Plays the next event. Throws after a thousand events without progress in time, which is an endless loop. */
  next(): void {
    const { time } = this.#world;
    this.#become(advance(this.#world));
    this.#atOnce = this.#world.time === time ? this.#atOnce + 1 : 0;
    if (this.#atOnce > 1000) throw new Error(`time stands still at ${time} ms`);
    this.#now = Math.max(this.#now, this.#world.time);
  }

  /** Plays all events of the next `ms` milliseconds. */
  pass(ms: number): this {
    const time = this.#now + ms;
    while (nextEventAt(this.#world) <= time) this.next();
    this.#now = time;
    return this;
  }

  /** Plays events until a condition holds; throws if it never does. */
  until(holds: (run: this) => boolean, within = 10_000): this {
    const patience = this.#now + within;
    while (!holds(this)) {
      if (nextEventAt(this.#world) > patience) throw new Error(`not within ${within} ms`);
      this.next();
    }
    return this;
  }

  untilLeader(within?: number): this {
    return this.until(({ world }) => leaderOf(world) !== null, within);
  }

  /** The run in its saved form, to be opened on the page at its end. */
  get document(): RunDocument {
    const { events, time } = this.#world;
    const branch = { name: null, parent: null, fork: 0, actions: this.#actions, events };
    return {
      run: { origin: this.#origin, branches: [branch] },
      view: { ...usual.view, events, time },
    };
  }

  /** Carries out a user's command now, and returns its facts. */
  do(command: Command): readonly TimedFact[] {
    const told = this.facts.length;
    const timed = { at: this.#now, command };
    this.#actions.push({ after: this.#world.events, timed });
    this.#become(apply(this.#world, timed));
    return this.facts.slice(told);
  }

  /** Cuts or repairs all links between two groups, in both directions. */
  between(how: 'cut' | 'heal', some: readonly NodeId[], others: readonly NodeId[]): void {
    for (const a of some) {
      for (const b of others) {
        this.do({ do: how, from: a, to: b });
        this.do({ do: how, from: b, to: a });
      }
    }
  }

  /** The facts of one kind, oldest first. */
  told<K extends Fact['kind']>(kind: K): (TimedFact & { kind: K })[] {
    return this.facts.filter((fact): fact is TimedFact & { kind: K } => fact.kind === kind);
  }

  /** The results of client calls so far. */
  get answers() {
    return this.told('client-answered').map(({ answer }) => answer);
  }

  #become(world: World): void {
    const before = this.#world;
    if (world === before) return;
    this.#world = world;
    for (const fact of world.event.facts) this.facts.push({ ...fact, at: world.time });
    if (world.event.facts[0]?.kind === 'cluster-begun') {
      this.safety = seenIn(world);
      this.#witness = witnessOf(world);
      return;
    }
    this.safety = observe(this.safety, before, world);
    const { event } = world;
    if (event.kind === 'command' && ['wipe', 'mistake'].includes(event.command.do)) {
      this.#witness = null;
    }
    this.#witness?.see(before, world);
  }
}

/** Only nodes that save their state to disk can be checked. */
function witnessOf({ preset }: World): Witness | null {
  return preset === 'memory-only' ? null : new Witness();
}
