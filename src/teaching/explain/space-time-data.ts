import type { NodeId, Timer } from '../../core/raft/node.js';
import { isSameEntry } from '../../core/raft/log.js';
import { isInFlight } from '../../core/simulation/exchange.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findPartitionGroups } from '../../core/simulation/partition-groups.js';
import type { World } from '../../core/simulation/world.js';
import type { Moment } from '../../core/history/moment.js';
import { factTrait, hasFactPurpose } from '../../core/history/fact-traits.js';
import type { Branch, RunSource } from '../../core/history/run-source.js';
import { axisOf, type RunAxis, type Standstill } from '../../core/history/run-axis.js';
import { FlightRecorder } from './flight-recorder.js';
import { currentFlightOf, messageKeyOf, type MessageFlight } from './message-flights.js';
import { isAtNews } from '../../core/history/activity.js';
import { exchangeIdOfEvent } from '../../core/history/event-exchange-id.js';
import type { RunOutcome, StoredWrite } from '../../core/history/record/outcome-types.js';
import type { MissingMajority } from '../../core/history/majority-outlook.js';
import { lacksMajority, outcomesSince } from '../../core/history/record/run-record.js';
import { shownEntryOf, shownExchangeOf } from '../../core/history/placeholder-command.js';

/** The reason why an election timer was set. */
export type TimerResetCause = 'vote' | 'heartbeat' | 'append' | 'election' | 'start';

/** A part of the axis in which a node's election timer had the same deadline. */
export interface ElectionTimerSpan {
  readonly node: NodeId;
  /** Where it was set, or the beginning of the window if that is later. */
  readonly from: number;
  /** Where it was reset or stopped; Infinity if it still runs at the end of the window. */
  readonly to: number;
  /** The time on the clock at which it expires, in ms. */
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
  | {
      readonly kind: 'store';
      readonly index: number;
      readonly term: number;
      readonly command: string;
    }
  | { readonly kind: 'delete'; readonly from: number; readonly to: number }
  | { readonly kind: 'transfer'; readonly to: NodeId }
  | {
      readonly kind: 'refusal';
      readonly reason: FactOfKind<'vote-refused' | 'pre-vote-refused'>['reason'];
      readonly candidate: NodeId;
    }
  | { readonly kind: 'rejection'; readonly reason: 'stale-term' | 'mismatch' }
  | {
      readonly kind: 'defeat';
      readonly reason: 'split' | MissingMajority | 'too-few-votes' | 'too-few-for-now';
    }
  | { readonly kind: 'stuck-write' | 'lost-write'; readonly writes: readonly StoredWrite[] }
  | { readonly kind: 'crash' | 'restart' | 'step-down' | 'read' | 'members' }
);

/** A part of the window in which the network was split into the same groups. */
export interface PartitionSpan {
  readonly from: number;
  readonly to: number;
  readonly groups: readonly (readonly NodeId[])[];
}

/** Messages and events in a window of a branch. Each list starts with the earliest. */
export interface SpaceTimeData {
  readonly axis: RunAxis;
  readonly flights: readonly MessageFlight[];
  /** The keys of the messages that bring news, lead to it or are requests that result from it. */
  readonly important: ReadonlySet<string>;
  readonly timers: readonly ElectionTimerSpan[];
  readonly events: readonly SpaceTimeNodeEvent[];
  readonly partitions: readonly PartitionSpan[];
}

/** The maximum number of events replayed for a window. Later events are omitted. */
export const MAX_WINDOW_EVENTS = 5000;

/** The last result for each branch, by its newest moment. */
const cache = new WeakMap<Moment, { key: string; traffic: SpaceTimeData }>();

/**
 * Collects the messages and events between two whole positions on a branch's axis. Messages from before the window are
 * included if they were still in flight. The events in the `skipped` ranges of positions are not replayed.
 */
export function collectSpaceTimeData(
  run: RunSource,
  branch: Branch,
  from: number,
  to: number,
  skipped: readonly (readonly [from: number, to: number])[] = [],
): SpaceTimeData {
  const key = [from, to, ...skipped].join();
  const cached = cache.get(branch.tip);
  if (cached?.key === key) return cached.traffic;
  const axis = axisOf(branch);
  const { at: time, events } = axis.pointAt(from);
  const atFrom = events === undefined ? run.atTime(branch.id, time) : run.at(branch.id, events);
  // A branch can be cut short among the events of that millisecond.
  const first = atFrom.world.events > branch.tip.world.events ? branch.tip : atFrom;
  const lanes = new LaneRecorder(axis, first.world, from);
  const messages = new FlightRecorder(axis);
  // A time does not say where in a standstill a message starts or ends, so those around the window are replayed too.
  const earlier = standstillsDuringFlights(axis, first.world).find((one) => one.from < from);
  let moment = earlier === undefined ? first : run.at(branch.id, earlier.firstEvent - 1);
  let lastInWindow = first.world;
  messages.record(moment.world);
  const important = new Set<string>();
  let lastEvent = first.world.events + MAX_WINDOW_EVENTS;
  while (moment.world.events < Math.min(lastEvent, branch.tip.world.events)) {
    const next = run.next(branch.id, moment);
    const position = axis.positionOf(next.world.time, next.world.events);
    const range = skipped.find(([start, end]) => start <= position && position < end);
    const skipTo = range && Math.max(next.world.time, axis.pointAt(range[1] - 1).at);
    moment = skipTo === undefined ? next : run.atTime(branch.id, skipTo);
    const { world } = moment;
    lastEvent += world.events - next.world.events;
    if (isAtNews(moment)) for (const one of messageKeysOfEvent(world)) important.add(one);
    if (axis.positionOf(world.time, world.events) > to) {
      const later = standstillsDuringFlights(axis, lastInWindow).at(-1);
      if (later === undefined || world.events > later.lastEvent) break;
    } else if (world.events > first.world.events) {
      lanes.recordState(lastInWindow, world);
      if (range === undefined) lanes.recordEvents(lastInWindow, moment);
      lastInWindow = world;
    }
    messages.record(world);
  }
  const flights = messages
    .flights(branch.tip.world)
    .filter(({ sentAt, endsAt }) => sentAt <= to && endsAt >= from)
    .map((flight) => ({
      ...flight,
      exchange: shownExchangeOf(flight.exchange, first.initialDisks),
    }));
  const traffic = { axis, flights, important, ...lanes.recordedUntil(to) };
  cache.set(branch.tip, { key, traffic });
  return traffic;
}

/** Lists the keys of the requests that an event sends, and of the messages that led to the event. */
function messageKeysOfEvent({ event, events, exchanges }: World): readonly string[] {
  const sent = exchanges.filter((one) => one.sentInEvent === events && one.phase === 'request');
  const id = exchangeIdOfEvent(event);
  if (id === null) return sent.map(messageKeyOf);
  const isOver = !exchanges.some((one) => one.id === id);
  const phases = isOver ? (['request', 'reply'] as const) : (['request'] as const);
  return [...sent, ...phases.map((phase) => ({ id, phase }))].map(messageKeyOf);
}

/** Lists the standstills between the sending and the planned arrival of any of a world's messages. */
function standstillsDuringFlights(axis: RunAxis, { exchanges }: World): readonly Standstill[] {
  const flights = exchanges.filter((one) => isInFlight(one) || one.held).map(currentFlightOf);
  return axis.standstills.filter(({ time }) =>
    flights.some(({ sentAt, arrivesAt }) => sentAt <= time && time <= arrivesAt),
  );
}

/** Compares consecutive worlds and records the nodes' events, their timers and the partitions. */
class LaneRecorder {
  readonly #axis: RunAxis;
  readonly #timers: ElectionTimerSpan[] = [];
  readonly #events: SpaceTimeNodeEvent[] = [];
  /** The groups after each change, including a single group for a connected cluster. */
  readonly #groupings: Omit<PartitionSpan, 'to'>[];
  #runningTimers: readonly (RunningTimer | null)[];

  constructor(axis: RunAxis, world: World, from: number) {
    this.#axis = axis;
    this.#groupings = [{ from, groups: findPartitionGroups(world) }];
    this.#runningTimers = world.servers.map(({ id, node }) =>
      runningTimer(id, node.electionTimer, from, null),
    );
  }

  recordState(before: World, world: World): void {
    const position = this.#axis.positionOf(world.time, world.events);
    if (world.cuts !== before.cuts) this.#recordGroups(world, position);
    this.#recordTimers(world, position);
  }

  recordEvents(before: World, moment: Moment): void {
    const { world } = moment;
    this.#events.push(...laneEventsOf(moment));
    if (this.#axis.hasSlot(world.events)) this.#events.push(...storedEntries(before, moment));
    else if (isCatchingUp(world)) this.#events.push(...storedEntries(before, moment).slice(-1));
  }

  recordedUntil(end: number): Omit<SpaceTimeData, 'axis' | 'flights' | 'important'> {
    const openSpans = this.#runningTimers.flatMap((one) =>
      one === null ? [] : toSpan(one, Infinity),
    );
    return {
      timers: [...this.#timers, ...openSpans].toSorted((a, b) => a.from - b.from),
      events: this.#events,
      partitions: this.#groupings
        .map((grouping, i) => ({ ...grouping, to: this.#groupings[i + 1]?.from ?? end }))
        .filter(({ groups }) => groups.length > 1),
    };
  }

  #recordGroups(world: World, position: number): void {
    const groups = findPartitionGroups(world);
    if (groups.join('|') === this.#groupings.at(-1)?.groups.join('|')) return;
    this.#groupings.push({ from: position, groups });
  }

  #recordTimers(world: World, position: number): void {
    const before = this.#runningTimers;
    this.#runningTimers = world.servers.map(({ id, node }, i) => {
      const previous = before[i] ?? null;
      const { electionTimer } = node;
      if (previous?.timer.deadline === electionTimer?.deadline) return previous;
      if (previous !== null) this.#timers.push(toSpan(previous, position));
      return runningTimer(id, electionTimer, position, timerResetCauseOf(world.event.facts, id));
    });
    for (const removed of before.slice(world.servers.length)) {
      if (removed !== null) this.#timers.push(toSpan(removed, position));
    }
  }
}

/** Lists what the nodes did in a moment's event, except for storing entries. */
export const laneEventsOf = ({ world, record }: Moment): readonly SpaceTimeNodeEvent[] => [
  ...world.event.facts.flatMap((fact) => toLaneEvent(fact, world) ?? []),
  ...outcomesSince(record, world.events - 1).flatMap(toFailureEvents),
];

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

/** True if a follower stores entries that are already committed. No later commit will show that they have arrived. */
function isCatchingUp({ event: { facts } }: World): boolean {
  const accepted = facts.find((fact) => fact.kind === 'append-accepted');
  if (accepted === undefined || accepted.stored === 0) return false;
  return facts.some((fact) => fact.kind === 'commit-learned' && fact.to >= accepted.from);
}

/** Lists the entries that an event has written to the servers' logs. */
function storedEntries(
  before: World,
  { world: after, initialDisks }: Moment,
): readonly SpaceTimeNodeEvent[] {
  const { time: at, events: event } = after;
  return after.servers.flatMap(({ id: node, node: { log } }, i) => {
    const old = before.servers[i]?.node.log ?? log;
    const stored: SpaceTimeNodeEvent[] = [];
    for (let index = log.length; log.has(index); index--) {
      if (old.has(index) && isSameEntry(old.at(index), log.at(index))) break;
      const { term, command } = log.at(index);
      stored.unshift({
        at,
        event,
        node,
        kind: 'store',
        index,
        term,
        command: shownEntryOf({ term, command }, index, initialDisks).command,
      });
    }
    return stored;
  });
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

/** Marks an outcome that is a failure or a step-down. The others have markers from their facts. */
function toFailureEvents(outcome: RunOutcome): readonly SpaceTimeNodeEvent[] {
  const { at, event, kind } = outcome;
  if (kind === 'step-down') return [{ at, event, node: outcome.leader, kind }];
  if (kind === 'split-election')
    return outcome.candidates.map((node) => ({ at, event, node, kind: 'defeat', reason: 'split' }));
  if (kind === 'lost-election' && !outcome.isRepeat) {
    const ofVotes = outcome.absent.length > 0 ? 'too-few-for-now' : 'too-few-votes';
    const reason = lacksMajority(outcome) ? outcome.reason : ofVotes;
    return [{ at, event, node: outcome.candidate, kind: 'defeat', reason }];
  }
  if (kind !== 'stuck-write' && kind !== 'lost-write') return [];
  return [{ at, event, node: outcome.leader, kind, writes: outcome.writes }];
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
    case 'vote-refused':
    case 'pre-vote-refused': {
      const { node, reason, candidate } = fact;
      return { at, event, node, kind: 'refusal', reason, candidate };
    }
    case 'append-refused': {
      const reason = fact.reason === 'stale-term' ? 'stale-term' : 'mismatch';
      return { at, event, node: fact.node, kind: 'rejection', reason };
    }
    case 'client-asked':
      return { at, event, node: fact.node, kind: 'request', command: fact.command };
    case 'committed':
      return { at, event, node: fact.node, kind: 'commit', index: fact.to };
    case 'entries-deleted':
      return { at, event, node: fact.node, kind: 'delete', from: fact.from, to: fact.to };
    case 'pre-vote-started':
      return { at, event, node: fact.node, kind: 'pre-vote', term: fact.term };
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
