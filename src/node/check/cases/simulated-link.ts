import type { Exchange } from '../../../core/simulation/exchange.js';
import { FULLY_UNDERSTOOD, TESTED_SERVER } from '../node-under-test.js';
import type { AppendReply } from '../../dialect/dialect.js';
import {
  toFigure2Reply,
  type NetworkAction,
  type TestedNodeConnection,
  type SentRequest,
} from './node-link.js';
import { SimulatedPeers } from './other-servers.js';

/** Thrown for a request that a case has extended (`SimulatedPeers.entriesAfter`), which no scenario can reproduce. */
export class NotSimulatedError extends Error {}

/** Runs a correct S1 in the same simulation as the other servers, so that `others.script` records the whole run. */
export class SimulatedNodeConnection implements TestedNodeConnection {
  readonly termGap = 1;
  readonly traits = FULLY_UNDERSTOOD;
  readonly others: SimulatedPeers;
  /** S1's requests, by the number of their exchange. */
  readonly #sent = new Map<number, { reply: unknown }>();

  constructor(servers: number, onRequest: (sent: SentRequest) => void) {
    this.others = new SimulatedPeers(servers, (exchange) => onRequest(this.#track(exchange)));
    this.others.script.do({ do: 'restart', node: TESTED_SERVER });
    this.others.tick();
  }

  now(): number {
    return this.others.script.now;
  }

  waitForCall(): Promise<void> {
    this.#tick();
    return Promise.resolve();
  }

  deliver(request: Exchange, isReplyLost: boolean): ReturnType<TestedNodeConnection['deliver']> {
    const { others } = this;
    if (others.inFlight(request.id)?.request !== request.request) throw new NotSimulatedError();
    others.admit(request);
    while (others.inFlight(request.id)?.phase === 'request') this.#tick();
    const reply = this.#replyTo(request.id);
    if (reply === null) throw new Error(`${request.from} no longer waits for S1’s reply`);
    if (isReplyLost) others.script.do({ do: 'drop', exchange: request.id });
    while (others.inFlight(request.id)) this.#tick();
    return Promise.resolve(reply);
  }

  submit(command: string): void {
    this.others.script.do({ do: 'request', to: TESTED_SERVER, command });
  }

  restart(): Promise<void> {
    this.others.script.do({ do: 'kill', node: TESTED_SERVER });
    this.#tick();
    this.others.script.do({ do: 'restart', node: TESTED_SERVER });
    this.#tick();
    return Promise.resolve();
  }

  stop(): Promise<void> {
    return Promise.resolve();
  }

  #tick(): void {
    this.others.tick();
    for (const { id } of this.others.script.world.exchanges) {
      const sent = this.#sent.get(id);
      if (sent !== undefined) sent.reply ??= this.#replyTo(id);
    }
  }

  #replyTo(id: number): ReturnType<typeof toFigure2Reply> | null {
    const body = this.others.inFlight(id)?.reply?.body;
    return body == null ? null : toFigure2Reply(body as AppendReply);
  }

  #track(exchange: Exchange): SentRequest {
    const { others } = this;
    const { id, path, from, to, request, sentAt: at } = exchange;
    const route = (action: NetworkAction): void => {
      if (action === 'drop') others.script.do({ do: 'drop', exchange: id });
      else if (action === 'delay') others.hold(exchange);
      else others.admit(exchange);
      sent.reply = this.#replyTo(id);
    };
    const sent = { path, from, to, request, at, reply: null as unknown, route };
    this.#sent.set(id, sent);
    return sent as SentRequest;
  }
}
