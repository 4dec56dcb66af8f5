import type {
  ExchangePath,
  Exchange,
  ExchangeForPath,
  ExchangeFailure,
  MessageLossReason,
} from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';

/** A call between processes that run elsewhere. */
export type ObservedExchange = Pick<
  Exchange,
  'id' | 'from' | 'to' | 'path' | 'request' | 'onBehalfOf'
>;

/** The arrival or loss of a message, as far as it is known. Times in ms of the run. */
export interface MessageArrivalOrLoss {
  readonly arrivesAt: number;
  readonly lost: MessageLossReason | null;
}

/** A request, when it is sent. */
export interface ObservedRequest extends MessageArrivalOrLoss {
  readonly call: ObservedExchange;
  /** True if nobody will report its arrival. It then counts as arrived. */
  readonly isUnseen: boolean;
}

/** A reply, when it is sent. */
export interface ObservedReply extends MessageArrivalOrLoss {
  readonly call: ObservedExchange;
  readonly status: number;
  readonly body: unknown;
}

/** The result of a call, when its caller gets it. */
export interface ObservedExchangeResult {
  readonly call: ObservedExchange;
  readonly status: number | null;
  readonly body: unknown;
  readonly failure: ExchangeFailure | null;
}

/** Tracks the unfinished exchanges (requests and their replies) of an external cluster while one event is applied. */
export class OpenExchangeTracker {
  #open: readonly Exchange[];
  #nextId: number;
  readonly #now: number;

  constructor({ exchanges, nextExchangeId }: World, now: number) {
    this.#open = exchanges;
    this.#nextId = nextExchangeId;
    this.#now = now;
  }

  get open(): readonly Exchange[] {
    return this.#open;
  }

  get nextId(): number {
    return this.#nextId;
  }

  sendRequest({ call, arrivesAt, lost, isUnseen }: ObservedRequest): void {
    const phase = isUnseen ? 'served' : 'request';
    this.#put(this.#create(call), { phase, arrivesAt, lost });
  }

  /** Delivers a request, and creates its exchange if the sending was not observed. */
  deliverRequest(call: ObservedExchange): Exchange {
    const arrived = withChanges(this.#findOrCreate(call), {
      phase: 'request',
      arrivesAt: this.#now,
      lost: null,
    });
    this.#put(arrived, { phase: 'served' });
    return arrived;
  }

  sendReply({ call, status, body, arrivesAt, lost }: ObservedReply): void {
    const reply = { status, body, failure: null, sentAt: this.#now, arrivesAt };
    this.#put(this.#findOrCreate(call), {
      phase: 'reply',
      reply: reply as Exchange['reply'],
      lost,
    });
  }

  /** Delivers the result of a call. */
  deliverResult({ call, status, body, failure }: ObservedExchangeResult): Exchange {
    const pending = this.#findOrCreate(call);
    const sentAt = pending.reply?.sentAt ?? this.#now;
    const reply = { status, body, failure, sentAt, arrivesAt: this.#now } as Exchange['reply'];
    this.remove(call.id);
    // Keep a request that timed out before arriving, because a paused receiver may still read it.
    if (failure === 'timed-out' && pending.phase === 'request') {
      this.#put(pending, { phase: 'silent', abandoned: true });
    }
    return withChanges(pending, { phase: 'reply', lost: null, reply });
  }

  /** Removes an exchange about which nothing more will be known. */
  remove(id: number): void {
    this.#open = this.#open.filter((exchange) => exchange.id !== id);
  }

  reopen(exchange: Exchange): void {
    this.#put(exchange, {});
  }

  lose(call: ObservedExchange): Exchange {
    const lost = this.#findOrCreate(call);
    this.remove(call.id);
    return lost;
  }

  #findOrCreate(call: ObservedExchange): Exchange {
    return this.#open.find(({ id }) => id === call.id) ?? this.#create(call);
  }

  #create(call: ObservedExchange): Exchange {
    this.#nextId = Math.max(this.#nextId, call.id + 1);
    return newExchange(call, this.#now);
  }

  #put(exchange: Exchange, changes: Partial<ExchangeForPath<ExchangePath>>): void {
    const open = this.#open.filter(({ id }) => id !== exchange.id);
    open.push(withChanges(exchange, changes));
    this.#open = open;
  }
}

function newExchange(call: ObservedExchange, now: number): Exchange {
  return {
    id: call.id,
    from: call.from,
    to: call.to,
    path: call.path,
    request: call.request,
    sentAt: now,
    arrivesAt: now,
    reply: null,
    phase: 'request',
    lost: null,
    held: false,
    abandoned: false,
    onBehalfOf: call.onBehalfOf,
  } as Exchange;
}

function withChanges(
  exchange: Exchange,
  changes: Partial<ExchangeForPath<ExchangePath>>,
): Exchange {
  return { ...exchange, ...changes } as Exchange;
}
