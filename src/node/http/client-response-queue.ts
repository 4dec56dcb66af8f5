import type { NodeId } from '../../core/raft/node.js';
import type { NodeStepEventReply } from '../../core/server/node-step-event.js';
import type { HttpRequestFailure } from '../transport/post-json.js';

export interface JsonResponse {
  readonly status: number;
  readonly body: object;
}

export type ClientResponse = Pick<NodeStepEventReply, 'status' | 'body'>;

/** A client gets 503 if its command has no result after this time. */
export const CLIENT_TIMEOUT_MS = 3000;

export const badRequestResponse = (error: string): JsonResponse => ({
  status: 400,
  body: { error },
});

export const TIMED_OUT_RESPONSE: ClientResponse = { status: 503, body: { error: 'timed-out' } };

export const UNREACHABLE_RESPONSE: ClientResponse = { status: 503, body: { error: 'unreachable' } };

/** The response to a client whose request could not be forwarded to the leader. */
export function forwardingFailureResponse(
  leader: NodeId,
  { failure }: HttpRequestFailure,
): ClientResponse {
  const error = failure === 'connection-refused' ? 'unreachable' : 'timed-out';
  return { status: 503, body: { error, leader } };
}

type Respond = (response: ClientResponse) => void;

interface WaitingClient {
  readonly exchange: string;
  readonly respond: Respond;
  readonly timer: NodeJS.Timeout;
}

/** Callers that wait for a response. The driver calls `flushResponses` only after it has saved the node's state. */
export class ClientResponseQueue {
  #waiting = new Map<number, WaitingClient>();
  #lastCallId = 0;
  #queuedResponses: (() => void)[] = [];
  readonly #responseChecks = new Set<() => void>();
  readonly timeoutMs: number;

  constructor(timeoutMs = CLIENT_TIMEOUT_MS) {
    this.timeoutMs = timeoutMs;
  }

  /** Registers a waiting client, and returns the ID of its call. */
  add(exchange: string, respond: Respond, onTimeout: (call: number) => void): number {
    const call = ++this.#lastCallId;
    const timer = setTimeout(() => onTimeout(call), this.timeoutMs);
    this.#waiting.set(call, { exchange, respond, timer });
    return call;
  }

  /**
   * Queues a response for the next flush, and returns it in the form used in events. Returns null if the client is no
   * longer waiting.
   */
  queueResponse(call: number, { status, body }: ClientResponse): NodeStepEventReply | null {
    const client = this.#waiting.get(call);
    if (client === undefined) return null;
    this.#waiting.delete(call);
    clearTimeout(client.timer);
    this.#queuedResponses.push(() => client.respond({ status, body }));
    return { exchange: client.exchange, status, body };
  }

  /** Resolves with the response at the next flush. */
  sendAfterSave(response: JsonResponse): Promise<JsonResponse> {
    return new Promise((resolve) => this.#queuedResponses.push(() => resolve(response)));
  }

  /** Calls `findResponse` at each flush, until it returns a response or the client times out. */
  waitForResponse(findResponse: () => JsonResponse | null): Promise<JsonResponse> {
    return new Promise((resolve) => {
      const check = (response = findResponse()) => {
        if (response === null) return;
        clearTimeout(timer);
        this.#responseChecks.delete(check);
        resolve(response);
      };
      const timer = setTimeout(() => check(TIMED_OUT_RESPONSE), this.timeoutMs);
      this.#responseChecks.add(check);
    });
  }

  flushResponses(): void {
    const queued = this.#queuedResponses;
    this.#queuedResponses = [];
    for (const send of queued) send();
    for (const check of this.#responseChecks) check();
  }
}
