import type { NodeId } from '../../core/raft/node.js';
import type { Answered } from '../../core/server/event-stream.js';
import type { Failed } from './call.js';

export interface Said {
  readonly status: number;
  readonly body: object;
}

type ClientSaid = Pick<Answered, 'status' | 'body'>;

/** A client gets 503 if its command has no result after this time. */
export const PATIENCE = 3000;

export const refusal = (error: string): Said => ({ status: 400, body: { error } });

export const TIMED_OUT: ClientSaid = { status: 503, body: { error: 'timed-out' } };

/** The response to a client whose request could not be forwarded to the leader. */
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

/** Callers that wait for a response. The driver calls `flushResponses` only after it has saved the node's state. */
export class Clients {
  #waiting = new Map<number, Client>();
  #calls = 0;
  #answers: (() => void)[] = [];
  readonly #watching = new Set<() => void>();

  /** Returns the number that identifies the client's call. */
  wait(exchange: string, respond: Respond, giveUp: (call: number) => void): number {
    const call = ++this.#calls;
    const timer = setTimeout(() => giveUp(call), PATIENCE);
    this.#waiting.set(call, { exchange, respond, timer });
    return call;
  }

  /** Returns null if the client is no longer waiting. */
  answer(call: number, { status, body }: ClientSaid): Answered | null {
    const client = this.#waiting.get(call);
    if (client === undefined) return null;
    this.#waiting.delete(call);
    clearTimeout(client.timer);
    this.#answers.push(() => client.respond({ status, body }));
    return { exchange: client.exchange, status, body };
  }

  /** Resolves with the response at the next flush. */
  hold(said: Said): Promise<Said> {
    return new Promise((resolve) => this.#answers.push(() => resolve(said)));
  }

  /** Calls `findResponse` at each flush, until it returns a response or the client times out. */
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

  tell(): void {
    const answers = this.#answers;
    this.#answers = [];
    for (const send of answers) send();
    for (const check of this.#watching) check();
  }
}
