import type { RunWithSavedView } from '../../src/core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../src/core/history/run-validators.js';
import type { UserCommandAtEvent } from '../../src/core/history/run-source.js';
import type { NodeId, RaftNode } from '../../src/core/raft/node.js';
import {
  checkSafety,
  initialSafetyState,
  type SafetyCheckerState,
} from '../../src/core/safety/check-safety.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Exchange } from '../../src/core/simulation/exchange.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import {
  createWorld,
  findLeader,
  nextEventAt,
  findServer,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import { InvariantChecker } from './invariant-checker.js';

/** Sender and receiver of the current message: `S1 → S2`. */
export function formatMessageEnds({ phase, from, to }: Exchange): string {
  return phase === 'reply' ? `${to} → ${from}` : `${from} → ${to}`;
}

export type TimedFact = Fact & { readonly at: number };

/** A simulated run with helpers for tests. An `InvariantChecker` checks it until a disk is lost or a rule is replaced. */
export class TestRun {
  readonly facts: TimedFact[] = [];
  readonly #origin: Origin;
  readonly #actions: UserCommandAtEvent[] = [];
  /** The result of the program's own safety check. */
  safety: SafetyCheckerState;
  #world: World;
  #now = 0;
  #eventsAtSameTime = 0;
  #checker: InvariantChecker | null;

  constructor(origin: Origin) {
    this.#origin = origin;
    this.#world = createWorld(origin);
    this.safety = initialSafetyState(this.#world);
    this.#checker = checkerFor(this.#world);
  }

  get world(): World {
    return this.#world;
  }

  /** The current leader; throws without one. */
  get leader(): NodeId {
    const leader = findLeader(this.#world);
    if (leader === null) throw new Error('no leader');
    return leader.id;
  }

  /** All nodes but the leader. */
  get others(): readonly NodeId[] {
    return this.#world.servers.map(({ id }) => id).filter((id) => id !== this.leader);
  }

  server(id: NodeId): RaftServer {
    const server = findServer(this.#world, id);
    if (server === undefined) throw new RangeError(`no server ${id}`);
    return server;
  }

  node(id: NodeId): RaftNode {
    return this.server(id).node;
  }

  /** Plays the next event. Throws after a thousand events without progress in time, which is an endless loop. */
  next(): void {
    const { time } = this.#world;
    this.#setWorld(advanceWorldOneEvent(this.#world));
    this.#eventsAtSameTime = this.#world.time === time ? this.#eventsAtSameTime + 1 : 0;
    if (this.#eventsAtSameTime > 1000) throw new Error(`time stands still at ${time} ms`);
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
  until(condition: (run: this) => boolean, within = 10_000): this {
    const deadline = this.#now + within;
    while (!condition(this)) {
      if (nextEventAt(this.#world) > deadline) throw new Error(`not within ${within} ms`);
      this.next();
    }
    return this;
  }

  untilLeader(within?: number): this {
    return this.until(({ world }) => findLeader(world) !== null, within);
  }

  /** The run in its saved form, to be opened on the page at its end. */
  get document(): RunWithSavedView {
    const { events, time } = this.#world;
    const branch = { name: null, parent: null, fork: 0, actions: this.#actions, events };
    return {
      run: { origin: this.#origin, branches: [branch] },
      view: { ...RUN_FILE_DEFAULTS.view, events, time },
    };
  }

  /** Carries out a user's command now, and returns its facts. */
  do(command: SimulationCommand): readonly TimedFact[] {
    const factCount = this.facts.length;
    const timed = { at: this.#now, command };
    this.#actions.push({ after: this.#world.events, timed });
    this.#setWorld(applyUserCommand(this.#world, timed));
    return this.facts.slice(factCount);
  }

  /** Cuts or repairs all links between two groups, in both directions. */
  setLinksBetween(how: 'cut' | 'heal', some: readonly NodeId[], others: readonly NodeId[]): void {
    for (const a of some) {
      for (const b of others) {
        this.do({ do: how, from: a, to: b });
        this.do({ do: how, from: b, to: a });
      }
    }
  }

  /** The facts of one kind, oldest first. */
  factsOfKind<K extends Fact['kind']>(kind: K): (TimedFact & { kind: K })[] {
    return this.facts.filter((fact): fact is TimedFact & { kind: K } => fact.kind === kind);
  }

  /** The results of client calls so far. */
  get answers() {
    return this.factsOfKind('client-answered').map(({ answer }) => answer);
  }

  #setWorld(world: World): void {
    const before = this.#world;
    if (world === before) return;
    this.#world = world;
    for (const fact of world.event.facts) this.facts.push({ ...fact, at: world.time });
    if (world.event.facts[0]?.kind === 'cluster-begun') {
      this.safety = initialSafetyState(world);
      this.#checker = checkerFor(world);
      return;
    }
    this.safety = checkSafety(this.safety, before, world);
    const { event } = world;
    if (event.kind === 'command' && ['wipe', 'mistake'].includes(event.command.do)) {
      this.#checker = null;
    }
    this.#checker?.checkEvent(before, world);
  }
}

/** Only nodes that follow the unedited rules and save their state to disk can be checked. */
function checkerFor({ preset, edits }: World): InvariantChecker | null {
  return preset === 'memory-only' || Object.keys(edits).length > 0 ? null : new InvariantChecker();
}
