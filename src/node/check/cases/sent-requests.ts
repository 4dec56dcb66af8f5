import type { CaseExchange } from '../case-result.js';
import {
  isSentAppendEntries,
  type NetworkAction,
  type SentAppendEntries,
  type SentRequest,
} from './node-link.js';

/** Records the requests that the tested node sends, and delivers, drops or delays each according to `actionFor`. */
export class SentRequestInterceptor {
  readonly all: SentRequest[] = [];
  /** The requests that have been delayed, even if they were delivered later. */
  readonly delayed: SentRequest[] = [];
  highestTerm = 0;
  actionFor: (sent: SentRequest) => NetworkAction = () => 'drop';
  readonly #shown = new Set<CaseExchange>();

  add(sent: SentRequest): void {
    this.all.push(sent);
    this.highestTerm = Math.max(this.highestTerm, sent.request.term);
    const action = this.actionFor(sent);
    sent.route(action);
    if (action === 'deliver') this.show(sent);
    if (action === 'delay') this.delayed.push(sent);
  }

  /** The latest request, if the network still holds it back. */
  get lastIfDelayed(): SentRequest | undefined {
    const last = this.delayed.at(-1);
    return last === this.all.at(-1) && last?.reply === null ? last : undefined;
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

  showOnly(exchanges: readonly CaseExchange[]): void {
    this.#shown.clear();
    for (const exchange of exchanges) this.#shown.add(exchange);
  }

  get shown(): readonly CaseExchange[] {
    return [...this.#shown];
  }
}
