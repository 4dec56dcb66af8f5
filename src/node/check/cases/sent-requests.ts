import type { CaseExchange } from '../case-result.js';
import {
  isSentAppendEntries,
  type NetworkAction,
  type SentAppendEntries,
  type SentRequest,
} from './node-link.js';

const EXCHANGES_IN_REPORT = 8;

/** Records the requests that the tested node sends, and delivers, drops or delays each according to `actionFor`. */
export class SentRequestInterceptor {
  readonly all: SentRequest[] = [];
  highestTerm = 0;
  actionFor: (sent: SentRequest) => NetworkAction = () => 'drop';
  readonly #shown = new Set<CaseExchange>();
  #delayed: SentRequest | undefined;

  add(sent: SentRequest): void {
    this.all.push(sent);
    this.highestTerm = Math.max(this.highestTerm, sent.request.term);
    const action = this.actionFor(sent);
    sent.route(action);
    if (action === 'deliver') this.show(sent);
    this.#delayed = action === 'delay' ? sent : undefined;
  }

  /** The latest request, if the network still holds it back. */
  get lastIfDelayed(): SentRequest | undefined {
    return this.#delayed?.reply === null ? this.#delayed : undefined;
  }

  /** The first request of a kind in a term after `term`. */
  firstAfter<Sent extends SentRequest>(
    term: number,
    isOfKind: (sent: SentRequest) => sent is Sent,
  ): Sent | undefined {
    return this.all.find((sent): sent is Sent => sent.request.term > term && isOfKind(sent));
  }

  appends(term: number): SentAppendEntries[] {
    return this.all.filter(isSentAppendEntries).filter(({ request }) => request.term === term);
  }

  /** Adds a request to or from the node to the evidence for the report, or moves it to the end. */
  show(exchange: CaseExchange): void {
    this.#shown.delete(exchange);
    this.#shown.add(exchange);
  }

  /**
   * Returns the last few exchanges passed to `show`, for the report. Of identical exchanges, only the first is kept.
   */
  evidence(): CaseExchange[] {
    const exchanges = [...this.#shown].map(
      ({ from, to, path, request, reply }) => ({ from, to, path, request, reply }) as CaseExchange,
    );
    const distinct = new Map(exchanges.map((exchange) => [JSON.stringify(exchange), exchange]));
    return [...distinct.values()].slice(-EXCHANGES_IN_REPORT);
  }
}
