import { arrivalTimeOf, exchangeDueAt, type Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';
import { fieldChecksOf, type FieldChecks } from './field-checks.js';
import { findExchangeOfEvent } from './find-exchange-of-event.js';
import type { Moment } from '../../core/history/moment.js';
import type { RunSource } from '../../core/history/run-source.js';

/** The time in ms and the facts of the event in which a message arrived or was lost. */
export interface MessageArrival {
  readonly at: number;
  readonly facts: readonly Fact[];
  readonly checks: FieldChecks;
}

/** The state of an exchange at a moment. */
export interface ExchangeStatus {
  /** The exchange as it is at that moment. If the exchange has ended, this is its last state. */
  readonly exchange: Exchange;
  readonly status: 'not-sent' | 'open' | 'over';
  /** The end of the request: it arrived, was lost, or reached nobody. Null while it is in flight. */
  readonly received: MessageArrival | null;
  /** The arrival or loss of the reply; null until then. */
  readonly heard: MessageArrival | null;
  /** The previous exchange with the same link and path, if it was recent. */
  readonly before: Exchange | null;
}

/** The search for the previous exchange starts this many heartbeat intervals before the request. */
const LOOK_BACK_HEARTBEATS = 2;

/** Replays the exchange on a branch, up to a moment. */
export function replayExchangeStatus(
  run: RunSource,
  branch: number,
  exchange: Exchange,
  upTo: Moment,
): ExchangeStatus {
  const { events, settings } = upTo.world;
  let moment = run.atTime(
    branch,
    exchange.sentAt - LOOK_BACK_HEARTBEATS * settings.heartbeatInterval - 1,
  );
  if (moment.world.events > events) moment = upTo;
  const tracker = new ExchangeTracker(exchange);
  tracker.recordEvent(moment.world);
  while (moment.world.events < events && tracker.status !== 'over') {
    moment = run.next(branch, moment);
    tracker.recordEvent(moment.world);
  }
  const { status, received, heard, before } = tracker;
  return { exchange: tracker.exchange, status, received, heard, before };
}

/** Follows an exchange event by event. */
class ExchangeTracker {
  exchange: Exchange;
  status: ExchangeStatus['status'] = 'not-sent';
  received: MessageArrival | null = null;
  heard: MessageArrival | null = null;
  before: Exchange | null = null;
  #lastWorld: World | null = null;
  /** The arrivals of other requests on this link. A duplicated reply shares its request object with the original. */
  readonly #otherArrivals = new Map<Exchange['request'], MessageArrival>();

  constructor(exchange: Exchange) {
    this.exchange = exchange;
  }

  recordEvent(world: World): void {
    const { time, event, exchanges } = world;
    const before = this.#lastWorld;
    const arrived = before && findExchangeOfEvent(before, world);
    if (before && arrived)
      this.#recordArrival(arrived, {
        at: time,
        facts: event.facts,
        checks: fieldChecksOf(arrived, before, world),
      });
    this.#lastWorld = world;
    const current = exchanges.find((one) => isSameExchange(one, this.exchange));
    if (current !== undefined) {
      this.exchange = current;
      this.status = 'open';
      if (current.phase === 'reply')
        this.received ??= this.#otherArrivals.get(current.request) ?? null;
    } else if (this.status === 'open') this.status = 'over';
    const lacksPrevious = current !== undefined && this.before === null;
    if (this.status === 'not-sent' || lacksPrevious) this.#updatePreviousExchange(exchanges);
  }

  #recordArrival(arrived: Exchange, arrival: MessageArrival): void {
    if (!isSameLinkAndPath(arrived, this.exchange)) return;
    if (arrivalTimeOf(arrived) > arrival.at) return;
    if (arrival.facts.some(({ kind }) => kind === 'message-held')) return;
    const isOwn = isSameExchange(arrived, this.exchange);
    if (arrived.phase === 'reply' && isOwn) this.heard = arrival;
    if (arrived.phase !== 'request') return;
    if (isOwn) this.received = arrival;
    else this.#otherArrivals.set(arrived.request, arrival);
  }

  #updatePreviousExchange(exchanges: readonly Exchange[]): void {
    for (const one of exchanges) {
      const earlier = one.id < this.exchange.id && one.id > (this.before?.id ?? 0);
      if (earlier && isSameLinkAndPath(one, this.exchange)) this.before = one;
    }
  }
}

function isSameLinkAndPath(one: Exchange, other: Exchange): boolean {
  return one.from === other.from && one.to === other.to && one.path === other.path;
}

/** The ID identifies an exchange within a branch. The other fields tell it from one with that ID on another branch. */
function isSameExchange(one: Exchange, other: Exchange): boolean {
  return one.id === other.id && one.sentAt === other.sentAt && isSameLinkAndPath(one, other);
}

/** Returns a `replayExchangeStatus` that reuses its last result while it is still valid. */
export function createExchangeStatusCache(): typeof replayExchangeStatus {
  let last: { run: RunSource; branch: number; exchange: Exchange; upTo: Moment } | null = null;
  let cached: ExchangeStatus;
  return (run, branch, exchange, upTo) => {
    if (last?.run === run && last.branch === branch && last.exchange === exchange) {
      if (isCacheValid(cached, last.upTo, upTo)) return cached;
    }
    cached = replayExchangeStatus(run, branch, exchange, upTo);
    last = { run, branch, exchange, upTo };
    return cached;
  };
}

/**
 * True if a status computed at `since` still holds at `now`. A finished exchange never changes, and a message in flight
 * does not change until its next event is due or the user acts on it.
 */
function isCacheValid({ exchange, status }: ExchangeStatus, since: Moment, now: Moment): boolean {
  if (now === since) return true;
  if (now.world.events < since.world.events) return false;
  if (status === 'over') return true;
  if (status === 'not-sent' || exchange.phase === 'served') return false;
  const isUnchanged = now.world.exchanges.some(
    ({ id, phase, lost }) =>
      id === exchange.id && phase === exchange.phase && lost === exchange.lost,
  );
  return isUnchanged && now.world.time < exchangeDueAt(exchange);
}
