import type { NodeId } from '../../core/raft/node.js';
import type { Answered } from '../../core/server/event-stream.js';
import type { Failed } from './call.js';

/** The reply to a caller. */
export interface Said {
  readonly status: number;
  readonly body: object;
}

type ClientSaid = Pick<Answered, 'status' | 'body'>;

/** Time in ms that a client waits for the result of its command. */
export const PATIENCE = 3000;

export const refusal = (error: string): Said => ({ status: 400, body: { error } });

export const TIMED_OUT: ClientSaid = { status: 503, body: { error: 'timed-out' } };

/** The reply to a client whose call could not be forwarded to the leader. */
export function failedAt(leader: NodeId, { failure }: Failed): ClientSaid {
  const error = failure === 'connection-refused' ? 'unreachable' : 'timed-out';
  return { status: 503, body: { error, leader } };
}

type Respond = (response: ClientSaid) => void;

interface Client {
  readonly exchange: string;
  readonly respond: Respond;
  readonly timer: NodeJS.Timeout;
}

/** Callers without a reply. Replies leave with `tell`, which the driver calls once its state is saved. */
export class Clients {
  #waiting = new Map<number, Client>();
  #calls = 0;
  #answers: (() => void)[] = [];
  readonly #watching = new Set<() => void>();

  /** Registers a client. `tell` sends its reply, `giveUp` is called after a timeout. Returns the call's number. */
  wait(exchange: string, respond: Respond, giveUp: (call: number) => void): number {
    const call = ++this.#calls;
    const timer = setTimeout(() => giveUp(call), PATIENCE);
    this.#waiting.set(call, { exchange, respond, timer });
    return call;
  }

  /** Stores the reply for a client; returns null if it no longer waits. */
  answer(call: number, { status, body }: ClientSaid): Answered | null {
    const client = this.#waiting.get(call);
    if (client === undefined) return null;
    this.#waiting.delete(call);
    clearTimeout(client.timer);
    this.#answers.push(() => client.respond({ status, body }));
    return { exchange: client.exchange, status, body };
  }

  /** Stores a reply that is already known. */
  hold(said: Said): Promise<Said> {
    return new Promise((resolve) => this.#answers.push(() => resolve(said)));
  }

  /** Waits until `look` finds a reply, or time is up. */
  watch(look: () => Said | null): Promise<Said> {
    return new Promise((resolve) => {
      const check = (said = look()) => {
        if (said === null) return;
        clearTimeout(timer);
        this.#watching.delete(check);
        resolve(said);
      };
      const timer = setTimeout(() => check(TIMED_OUT), PATIENCE);
      this.#watching.add(check);
    });
  }

  /** Sends all stored replies. */
  tell(): void {
    const answers = this.#answers;
    this.#answers = [];
    for (const send of answers) send();
    for (const check of this.#watching) check();
  }
}
