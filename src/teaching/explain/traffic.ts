import type { NodeId, Timer } from '../../core/raft/node.js';
import { isFlying, type Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';
import type { Moment } from '../../core/history/moment.js';
import { does } from '../../core/history/fact-traits.js';
import type { Branch, Chronicle } from '../../core/history/run-source.js';

/** One message: a request or a reply. Times in ms. */
export interface Flight {
  /** The last state of the exchange while this message was in flight. */
  readonly exchange: Exchange;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: number;
  /** The time when it arrives, or would have arrived. */
  readonly arrivesAt: number;
  /** The time when it disappeared: on arrival, or earlier if its caller had crashed. */
  readonly endsAt: number;
  readonly lost: boolean;
}

/** The reason why an election timer was set. */
export type TimerCause = 'vote' | 'heartbeat' | 'append' | 'election' | 'start';

/** A period, in ms, in which a node's election timer had the same deadline. */
export interface TimerStretch {
  readonly node: NodeId;
  /** The time when it was set, or the beginning of the window if that is later. */
  readonly from: number;
  /** The time when it was reset or stopped; Infinity if it still runs at the end of the window. */
  readonly to: number;
  readonly deadline: number;
  /** Null if it was set before the window, or for a reason without a name. */
  readonly cause: TimerCause | null;
}

/** An event of a node: its time in ms and its event number. */
export type LaneEvent = { readonly at: number; readonly event: number; readonly node: NodeId } & (
  | { readonly kind: 'election' | 'leader' | 'pre-vote'; readonly term: number }
  | { readonly kind: 'request'; readonly command: string }
  | { readonly kind: 'commit' | 'snapshot' | 'install' | 'duplicate'; readonly index: number }
  | { readonly kind: 'transfer'; readonly to: NodeId }
  | { readonly kind: 'crash' | 'restart' | 'step-down' | 'read' | 'members' }
);

/** Messages and events in a window of a branch. Each list starts with the earliest. */
export interface Traffic {
  readonly flights: readonly Flight[];
  readonly timers: readonly TimerStretch[];
  readonly events: readonly LaneEvent[];
}

/** Later events of the window are left out. */
const MOST_EVENTS = 5000;

interface Known {
  readonly from: number;
  readonly to: number;
  readonly traffic: Traffic;
}

/** The last result for each branch, by its newest moment. */
const known = new WeakMap<Moment, Known>();

/**
 * Messages and events on a branch between two times, in whole ms, both included. Messages from before the window are
 * included if they were still in flight.
 */
export function trafficOf(run: Chronicle, branch: Branch, from: number, to: number): Traffic {
  const last = known.get(branch.tip);
  if (last?.from === from && last.to === to) return last.traffic;
  let moment = run.atTime(branch.id, from);
  const record = new Recorder(moment.world, from);
  for (let told = 0; told < MOST_EVENTS; told++) {
    if (moment.world.events >= branch.tip.world.events) break;
    moment = run.next(branch.id, moment);
    if (moment.world.time > to) break;
    record.take(moment.world);
  }
  const traffic = record.traffic();
  known.set(branch.tip, { from, to, traffic });
  return traffic;
}

/** Compares consecutive worlds and records everything that starts or ends. */
class Recorder {
  readonly #flights: Flight[] = [];
  readonly #timers: TimerStretch[] = [];
  readonly #events: LaneEvent[] = [];
  /** The messages in flight, by exchange and direction. */
  #flying = new Map<string, Flight>();
  #running: readonly (Running | null)[];
  #exchanges: World['exchanges'];

  constructor(world: World, from: number) {
    this.#exchanges = world.exchanges;
    this.#flying = flightsOf(world);
    this.#running = world.servers.map(({ id, node }) =>
      running(id, node.electionTimer, from, null),
    );
  }

  take(world: World): void {
    if (world.exchanges !== this.#exchanges) this.#takeFlights(world);
    this.#takeTimers(world);
    for (const fact of world.event.facts) {
      const event = laneEvent(fact, world);
      if (event !== null) this.#events.push(event);
    }
  }

  traffic(): Traffic {
    const running = this.#running.flatMap((one) => (one === null ? [] : ended(one, Infinity)));
    return {
      flights: [...this.#flights, ...this.#flying.values()].toSorted((a, b) => a.sentAt - b.sentAt),
      timers: [...this.#timers, ...running].toSorted((a, b) => a.from - b.from),
      events: this.#events,
    };
  }

  #takeFlights(world: World): void {
    const flying = flightsOf(world);
    for (const [key, flight] of this.#flying) {
      if (flying.has(key)) continue;
      this.#flights.push({ ...flight, endsAt: Math.min(flight.arrivesAt, world.time) });
    }
    this.#flying = flying;
    this.#exchanges = world.exchanges;
  }

  #takeTimers(world: World): void {
    const before = this.#running;
    this.#running = world.servers.map(({ id, node }, i) => {
      const was = before[i] ?? null;
      const { electionTimer } = node;
      if (was?.timer.deadline === electionTimer?.deadline) return was;
      if (was !== null) this.#timers.push(ended(was, world.time));
      return running(id, electionTimer, world.time, causeOf(world.event.facts, id));
    });
    for (const gone of before.slice(world.servers.length)) {
      if (gone !== null) this.#timers.push(ended(gone, world.time));
    }
  }
}

interface Running {
  readonly node: NodeId;
  readonly from: number;
  readonly timer: Timer;
  readonly cause: TimerCause | null;
}

function running(
  node: NodeId,
  timer: Timer | null,
  from: number,
  cause: TimerCause | null,
): Running | null {
  return timer === null ? null : { node, from, timer, cause };
}

function ended({ node, from, timer, cause }: Running, to: number): TimerStretch {
  return { node, from, to, deadline: timer.deadline, cause };
}

function flightsOf({ exchanges }: World): Map<string, Flight> {
  const flights = exchanges.filter(isFlying).map(flightOf);
  return new Map(flights.map((flight) => [legOf(flight.exchange), flight]));
}

/** A request and its reply have different keys. */
export function legOf({ id, phase }: Exchange): string {
  return `${id} ${phase}`;
}

/** The message that is in flight, or was the last one. */
export function flightOf(exchange: Exchange): Flight {
  const { from, to, reply, phase, lost } = exchange;
  const isReply = phase === 'reply' && reply !== null;
  const { sentAt, arrivesAt } = isReply ? reply : exchange;
  const ends = isReply ? { from: to, to: from } : { from, to };
  return { exchange, ...ends, sentAt, arrivesAt, endsAt: arrivesAt, lost: lost !== null };
}

/** The reason why a node's election timer was set, from the facts of an event. */
function causeOf(facts: readonly Fact[], node: NodeId): TimerCause | null {
  const fact = facts.findLast((one) => does(one, 'sets electionTimer') && one.node === node);
  switch (fact?.kind) {
    case 'vote-granted':
      return 'vote';
    case 'append-accepted':
      return fact.entries === 0 ? 'heartbeat' : 'append';
    case 'election-started':
      return 'election';
    case 'restarted':
      return 'start';
    default:
      return null;
  }
}

function laneEvent(fact: Fact, { time: at, events: event }: World): LaneEvent | null {
  switch (fact.kind) {
    case 'election-started':
      return { at, event, node: fact.node, kind: 'election', term: fact.term };
    case 'became-leader':
      return { at, event, node: fact.node, kind: 'leader', term: fact.term };
    case 'client-asked':
      return { at, event, node: fact.node, kind: 'request', command: fact.command };
    case 'committed':
      return { at, event, node: fact.node, kind: 'commit', index: fact.to };
    case 'pre-vote-started':
      return { at, event, node: fact.node, kind: 'pre-vote', term: fact.term };
    case 'stepped-down':
      return { at, event, node: fact.node, kind: 'step-down' };
    case 'transfer-started':
      return { at, event, node: fact.node, kind: 'transfer', to: fact.to };
    case 'read-confirmed':
    case 'read-by-lease':
    case 'read-locally':
      return { at, event, node: fact.node, kind: 'read' };
    case 'snapshot-taken':
      return { at, event, node: fact.node, kind: 'snapshot', index: fact.lastIncludedIndex };
    case 'snapshot-installed':
      return { at, event, node: fact.node, kind: 'install', index: fact.lastIncludedIndex };
    case 'duplicate-skipped':
      return { at, event, node: fact.node, kind: 'duplicate', index: fact.index };
    case 'configured':
      return { at, event, node: fact.node, kind: 'members' };
    case 'killed':
    case 'wiped':
    case 'panicked':
      return { at, event, node: fact.node, kind: 'crash' };
    case 'restarted':
      return { at, event, node: fact.node, kind: 'restart' };
    case 'node-seen':
      return fact.how === 'restarted' ? { at, event, node: fact.node, kind: 'restart' } : null;
    default:
      return null;
  }
}
