import type {
  CallPath,
  Exchange,
  ExchangeOf,
  Failure,
  Loss,
} from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';

/** A call between processes that run elsewhere. */
export type Call = Pick<Exchange, 'id' | 'from' | 'to' | 'path' | 'request' | 'onBehalfOf'>;

/** The arrival or loss of a message, as far as it is known. Times in ms of the run. */
export interface Way {
  readonly arrivesAt: number;
  readonly lost: Loss | null;
}

/** A request, when it is sent. */
export interface Sent extends Way {
  readonly call: Call;
  /** True if nobody will report its arrival. It then counts as arrived. */
  readonly isUnseen: boolean;
}

/** A reply, when it is sent. */
export interface Answered extends Way {
  readonly call: Call;
  readonly status: number;
  readonly body: unknown;
}

/** The result of a call, when its caller gets it. */
export interface Heard {
  readonly call: Call;
  readonly status: number | null;
  readonly body: unknown;
  readonly failure: Failure | null;
}

/** The open exchanges of an observed cluster during an event. */
export class Messages {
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

  send({ call, arrivesAt, lost, isUnseen }: Sent): void {
    const phase = isUnseen ? 'served' : 'request';
    this.#put(this.#new(call), { phase, arrivesAt, lost });
  }

  /** Delivers a request. If its sending was not seen, it is known from here on. */
  arrive(call: Call): Exchange {
    const arrived = changed(this.#of(call), { phase: 'request', arrivesAt: this.#now, lost: null });
    this.#put(arrived, { phase: 'served' });
    return arrived;
  }

  answer({ call, status, body, arrivesAt, lost }: Answered): void {
    const reply = { status, body, failure: null, sentAt: this.#now, arrivesAt };
    this.#put(this.#of(call), { phase: 'reply', reply: reply as Exchange['reply'], lost });
  }

  /** Delivers the result of a call. */
  hear({ call, status, body, failure }: Heard): Exchange {
    const asked = this.#of(call);
    const sentAt = asked.reply?.sentAt ?? this.#now;
    const reply = { status, body, failure, sentAt, arrivesAt: this.#now } as Exchange['reply'];
    this.end(call.id);
    // The request may be waiting for a suspended process.
    if (failure === 'timed-out' && asked.phase === 'request') {
      this.#put(asked, { phase: 'silent', abandoned: true });
    }
    return changed(asked, { phase: 'reply', lost: null, reply });
  }

  /** Removes an exchange about which nothing more will be known. */
  end(id: number): void {
    this.#open = this.#open.filter((one) => one.id !== id);
  }

  reopen(exchange: Exchange): void {
    this.#put(exchange, {});
  }

  lose(call: Call): Exchange {
    const lost = this.#of(call);
    this.end(call.id);
    return lost;
  }

  #of(call: Call): Exchange {
    return this.#open.find(({ id }) => id === call.id) ?? this.#new(call);
  }

  #new(call: Call): Exchange {
    this.#nextId = Math.max(this.#nextId, call.id + 1);
    return opened(call, this.#now);
  }

  #put(exchange: Exchange, changes: Partial<ExchangeOf<CallPath>>): void {
    const open = this.#open.filter(({ id }) => id !== exchange.id);
    open.push(changed(exchange, changes));
    this.#open = open;
  }
}

function opened(call: Call, now: number): Exchange {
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

function changed(exchange: Exchange, changes: Partial<ExchangeOf<CallPath>>): Exchange {
  return { ...exchange, ...changes } as Exchange;
}
