import type { NodeId, Timer } from '../../core/raft/node.js';
import { isInFlight, type Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findPartitionGroups } from '../../core/simulation/partition-groups.js';
import type { World } from '../../core/simulation/world.js';
import type { Moment } from '../../core/history/moment.js';
import { factTrait, hasFactPurpose } from '../../core/history/fact-traits.js';
import type { Branch, RunSource } from '../../core/history/run-source.js';

/** One message: a request or a reply. Times in ms. */
export interface MessageFlight {
  /** The last state of the exchange while this message was in flight. */
  readonly exchange: Exchange;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentAt: number;
  /** The time when it arrives, or would have arrived. */
  readonly arrivesAt: number;
  /**
   * The time at which the message's arrow ends. That is its arrival, or earlier if the server that made the call
   * crashed.
   */
  readonly endsAt: number;
  readonly lost: boolean;
}

/** The reason why an election timer was set. */
export type TimerResetCause = 'vote' | 'heartbeat' | 'append' | 'election' | 'start';

/** A period, in ms, in which a node's election timer had the same deadline. */
export interface ElectionTimerSpan {
  readonly node: NodeId;
  /** The time when it was set, or the beginning of the window if that is later. */
  readonly from: number;
  /** The time when it was reset or stopped; Infinity if it still runs at the end of the window. */
  readonly to: number;
  readonly deadline: number;
  /** Why the timer was set; null if that was before the window or for an unlisted reason. */
  readonly cause: TimerResetCause | null;
}

/** An event of a node: its time in ms and its event number. */
export type SpaceTimeNodeEvent = {
  readonly at: number;
  readonly event: number;
  readonly node: NodeId;
} & (
  | { readonly kind: 'election' | 'leader' | 'pre-vote'; readonly term: number }
  | { readonly kind: 'request'; readonly command: string }
  | { readonly kind: 'commit' | 'snapshot' | 'install' | 'duplicate'; readonly index: number }
  | { readonly kind: 'transfer'; readonly to: NodeId }
  | { readonly kind: 'crash' | 'restart' | 'step-down' | 'read' | 'members' }
);

/** A period, in ms and within the window, in which the network was split into the same groups. */
export interface PartitionSpan {
  readonly from: number;
  readonly to: number;
  readonly groups: readonly (readonly NodeId[])[];
}

/** Messages and events in a window of a branch. Each list starts with the earliest. */
export interface SpaceTimeData {
  readonly flights: readonly MessageFlight[];
  readonly timers: readonly ElectionTimerSpan[];
  readonly events: readonly SpaceTimeNodeEvent[];
  readonly partitions: readonly PartitionSpan[];
}

/** The maximum number of events replayed for a window. Later events are omitted. */
const MAX_WINDOW_EVENTS = 5000;

/** The last result for each branch, by its newest moment. */
const cache = new WeakMap<Moment, { from: number; to: number; traffic: SpaceTimeData }>();

/**
 * Messages and events on a branch between two times, in whole ms, both included. Messages from before the window are
 * included if they were still in flight.
 */
export function collectSpaceTimeData(
  run: RunSource,
  branch: Branch,
  from: number,
  to: number,
): SpaceTimeData {
  const cached = cache.get(branch.tip);
  if (cached?.from === from && cached.to === to) return cached.traffic;
  let moment = run.atTime(branch.id, from);
  const recorder = new TrafficRecorder(moment.world, from);
  for (let count = 0; count < MAX_WINDOW_EVENTS; count++) {
    if (moment.world.events >= branch.tip.world.events) break;
    moment = run.next(branch.id, moment);
    if (moment.world.time > to) break;
    recorder.record(moment.world);
  }
  const traffic = recorder.traffic(to);
  cache.set(branch.tip, { from, to, traffic });
  return traffic;
}

/** Compares consecutive worlds and records everything that starts or ends. */
class TrafficRecorder {
  readonly #flights: MessageFlight[] = [];
  readonly #timers: ElectionTimerSpan[] = [];
  readonly #events: SpaceTimeNodeEvent[] = [];
  /** The groups after each change, including a single group for a connected cluster. */
  readonly #groupings: Omit<PartitionSpan, 'to'>[];
  #cuts: World['cuts'];
  /** The messages in flight, by exchange and direction. */
  #inFlight: Map<string, MessageFlight>;
  #runningTimers: readonly (RunningTimer | null)[];
  #exchanges: World['exchanges'];

  constructor(world: World, from: number) {
    this.#exchanges = world.exchanges;
    this.#cuts = world.cuts;
    this.#groupings = [{ from, groups: findPartitionGroups(world) }];
    this.#inFlight = flightsByKey(world);
    this.#runningTimers = world.servers.map(({ id, node }) =>
      runningTimer(id, node.electionTimer, from, null),
    );
  }

  record(world: World): void {
    if (world.exchanges !== this.#exchanges) this.#recordFlights(world);
    if (world.cuts !== this.#cuts) this.#recordGroups(world);
    this.#recordTimers(world);
    for (const fact of world.event.facts) {
      const event = toLaneEvent(fact, world);
      if (event !== null) this.#events.push(event);
    }
  }

  traffic(end: number): SpaceTimeData {
    const openSpans = this.#runningTimers.flatMap((one) =>
      one === null ? [] : toSpan(one, Infinity),
    );
    return {
      flights: [...this.#flights, ...this.#inFlight.values()].toSorted(
        (a, b) => a.sentAt - b.sentAt,
      ),
      timers: [...this.#timers, ...openSpans].toSorted((a, b) => a.from - b.from),
      events: this.#events,
      partitions: this.#groupings
        .map((grouping, i) => ({ ...grouping, to: this.#groupings[i + 1]?.from ?? end }))
        .filter(({ groups }) => groups.length > 1),
    };
  }

  #recordGroups(world: World): void {
    this.#cuts = world.cuts;
    const groups = findPartitionGroups(world);
    if (groups.join('|') === this.#groupings.at(-1)?.groups.join('|')) return;
    this.#groupings.push({ from: world.time, groups });
  }

  #recordFlights(world: World): void {
    const inFlight = flightsByKey(world);
    for (const [key, flight] of this.#inFlight) {
      if (inFlight.has(key)) continue;
      this.#flights.push({ ...flight, endsAt: Math.min(flight.arrivesAt, world.time) });
    }
    this.#inFlight = inFlight;
    this.#exchanges = world.exchanges;
  }

  #recordTimers(world: World): void {
    const before = this.#runningTimers;
    this.#runningTimers = world.servers.map(({ id, node }, i) => {
      const previous = before[i] ?? null;
      const { electionTimer } = node;
      if (previous?.timer.deadline === electionTimer?.deadline) return previous;
      if (previous !== null) this.#timers.push(toSpan(previous, world.time));
      return runningTimer(id, electionTimer, world.time, timerResetCauseOf(world.event.facts, id));
    });
    for (const removed of before.slice(world.servers.length)) {
      if (removed !== null) this.#timers.push(toSpan(removed, world.time));
    }
  }
}

interface RunningTimer {
  readonly node: NodeId;
  readonly from: number;
  readonly timer: Timer;
  readonly cause: TimerResetCause | null;
}

function runningTimer(
  node: NodeId,
  timer: Timer | null,
  from: number,
  cause: TimerResetCause | null,
): RunningTimer | null {
  return timer === null ? null : { node, from, timer, cause };
}

function toSpan({ node, from, timer, cause }: RunningTimer, to: number): ElectionTimerSpan {
  return { node, from, to, deadline: timer.deadline, cause };
}

function flightsByKey({ exchanges }: World): Map<string, MessageFlight> {
  const flights = exchanges.filter(isInFlight).map(currentFlightOf);
  return new Map(flights.map((flight) => [messageKeyOf(flight.exchange), flight]));
}

/** Returns a key for the exchange's current message. A request and its reply have different keys. */
export function messageKeyOf({ id, phase }: Exchange): string {
  return `${id} ${phase}`;
}

/** The message that is in flight, or was the last one. */
export function currentFlightOf(exchange: Exchange): MessageFlight {
  const { from, to, reply, phase, lost } = exchange;
  const isReply = phase === 'reply' && reply !== null;
  const { sentAt, arrivesAt } = isReply ? reply : exchange;
  const ends = isReply ? { from: to, to: from } : { from, to };
  return { exchange, ...ends, sentAt, arrivesAt, endsAt: arrivesAt, lost: lost !== null };
}

/** The reason why a node's election timer was set, from the facts of an event. */
function timerResetCauseOf(facts: readonly Fact[], node: NodeId): TimerResetCause | null {
  const fact = facts.findLast(
    (one) => hasFactPurpose(one, 'sets electionTimer') && one.node === node,
  );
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

function toLaneEvent(fact: Fact, { time: at, events: event }: World): SpaceTimeNodeEvent | null {
  const kind = factTrait(fact, 'story');
  if ((kind === 'crash' || kind === 'restart') && 'node' in fact && fact.node !== null)
    return { at, event, node: fact.node, kind };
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
    default:
      return null;
  }
}
