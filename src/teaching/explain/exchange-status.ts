import { arrivalOf, dueAt, type Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';
import { broughtTo } from './event-exchange.js';
import type { Moment } from '../../core/history/moment.js';
import type { Chronicle } from '../../core/history/run-source.js';

/** The time in ms and the facts of the event in which a message arrived or was lost. */
export interface Arrival {
  readonly at: number;
  readonly facts: readonly Fact[];
}

/** The state of an exchange at a moment. */
export interface Fate {
  /** Its current state, or its last one before it ended. */
  readonly exchange: Exchange;
  readonly status: 'not-sent' | 'open' | 'over';
  /** The end of the request: it arrived, was lost, or reached nobody. Null while it is in flight. */
  readonly received: Arrival | null;
  /** The end of the reply, at the sender of the request. */
  readonly heard: Arrival | null;
  /** The previous exchange with the same link and path, if it was recent. */
  readonly before: Exchange | null;
}

/** The search for the previous exchange starts this many heartbeat intervals before the request. */
const BACK = 2;

/** Replays the exchange on a branch, up to a moment. */
export function fateOf(run: Chronicle, branch: number, exchange: Exchange, upTo: Moment): Fate {
  const { events, settings } = upTo.world;
  let moment = run.atTime(branch, exchange.sentAt - BACK * settings.heartbeatInterval - 1);
  if (moment.world.events > events) moment = upTo;
  const life = new Life(exchange);
  life.see(moment.world);
  while (moment.world.events < events && life.status !== 'over') {
    moment = run.next(branch, moment);
    life.see(moment.world);
  }
  const { status, received, heard, before } = life;
  return { exchange: life.exchange, status, received, heard, before };
}

/** Follows an exchange event by event. */
class Life {
  exchange: Exchange;
  status: Fate['status'] = 'not-sent';
  received: Arrival | null = null;
  heard: Arrival | null = null;
  before: Exchange | null = null;
  #last: World | null = null;

  constructor(exchange: Exchange) {
    this.exchange = exchange;
  }

  see(world: World): void {
    const { time, event, exchanges } = world;
    const brought = this.#last === null ? null : broughtTo(this.#last, world);
    if (brought !== null) this.#hear(brought, { at: time, facts: event.facts });
    this.#last = world;
    const now = exchanges.find((one) => one.id === this.exchange.id && isAlike(one, this.exchange));
    if (now !== undefined) {
      this.exchange = now;
      this.status = 'open';
    } else if (this.status === 'open') this.status = 'over';
    if (this.status === 'not-sent') this.#lookBack(exchanges);
    else if (now !== undefined && this.before === null) this.#lookBack(exchanges);
  }

  #hear(arrived: Exchange, arrival: Arrival): void {
    const own = arrived.id === this.exchange.id;
    // The reply to a duplicated request has the number of the first one.
    if (arrived.id > this.exchange.id || !isAlike(arrived, this.exchange)) return;
    if (arrivalOf(arrived) > arrival.at) return;
    if (arrival.facts.some(({ kind }) => kind === 'message-held')) return;
    if (arrived.phase === 'request' && (own || this.received === null)) this.received = arrival;
    else if (arrived.phase === 'reply' && own) this.heard = arrival;
  }

  #lookBack(exchanges: readonly Exchange[]): void {
    for (const one of exchanges) {
      const earlier = one.id < this.exchange.id && one.id > (this.before?.id ?? 0);
      if (earlier && isOnLink(one, this.exchange)) this.before = one;
    }
  }
}

function isOnLink(one: Exchange, other: Exchange): boolean {
  return one.from === other.from && one.to === other.to && one.path === other.path;
}

function isAlike(one: Exchange, other: Exchange): boolean {
  return one.sentAt === other.sentAt && isOnLink(one, other);
}

/** Returns a `replayExchangeStatus` that reuses its last result while it is still valid. */
export function rememberedFate(): typeof fateOf {
  let asked: Parameters<typeof fateOf> | null = null;
  let known: Fate | null = null;
  return (run, branch, exchange, upTo) => {
    const same = asked !== null && asked[0] === run && asked[1] === branch && asked[2] === exchange;
    if (!same || known === null || !stillHolds(known, asked?.[3] as Moment, upTo)) {
      known = fateOf(run, branch, exchange, upTo);
      asked = [run, branch, exchange, upTo];
    }
    return known;
  };
}

/** A finished exchange never changes. An open one changes only when its next event is due. */
function stillHolds({ exchange, status }: Fate, since: Moment, now: Moment): boolean {
  if (now === since) return true;
  if (now.world.events < since.world.events) return false;
  if (status === 'over') return true;
  if (status === 'not-sent' || exchange.phase === 'served') return false;
  const isOpen = now.world.exchanges.some(({ id }) => id === exchange.id);
  return isOpen && now.world.time < dueAt(exchange);
}
