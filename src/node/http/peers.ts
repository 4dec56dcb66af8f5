import { setTimeout as delay } from 'node:timers/promises';
import type { Configured } from '../../core/raft/log.js';
import type { Send } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import { post, type Outcome } from './call.js';
import { PATIENCE } from './clients.js';
import { now } from './clock.js';
import type { Gate } from './fault-gate.js';
import { piecesOf } from './snapshot-chunks.js';
import { readReply } from './schemas.js';
import type { Settings } from './settings.js';
import { words } from './words.js';

export interface Call {
  readonly to: NodeId;
  readonly path: string;
  readonly body: object;
}

/** Sends requests to the other nodes, and warns about those with other capabilities or an older release. */
export class Peers {
  /** From the command line and from configurations. Removed members stay, because they may still lead. */
  readonly addresses: Map<NodeId, URL>;
  #learnt: Configured | null = null;
  readonly #settings: Settings;
  readonly #gate: Gate;
  readonly #warn: (sentence: string) => void;
  readonly #warned = new Set<string>();

  constructor(settings: Settings, gate: Gate, warn: (sentence: string) => void) {
    this.#settings = settings;
    this.addresses = new Map(settings.peers);
    this.#gate = gate;
    this.#warn = warn;
  }

  /** Takes the addresses from a log's configurations. Later ones win. */
  learn(configured: Configured | null): void {
    if (configured === null || configured === this.#learnt) return;
    this.#learnt = configured;
    const { previous, configuration } = configured;
    const known = { ...previous?.configuration.addresses, ...configuration.addresses };
    for (const [id, address] of Object.entries(known)) {
      if (id !== this.#settings.id) this.addresses.set(id, new URL(address));
    }
  }

  /** Returns the reply as input for the node. */
  async send(exchange: string, send: Send, sentAt: number): Promise<ReturnType<typeof readReply>> {
    const [, timeout] = this.#settings.electionTimeout;
    if (send.path !== '/install_snapshot') {
      return readReply(send, sentAt, await this.call(exchange, send, timeout));
    }
    let reply: ReturnType<typeof readReply> = { failure: 'bad-answer' };
    for (const body of piecesOf(send.body)) {
      // oxlint-disable-next-line no-await-in-loop
      const outcome = await this.call(exchange, { ...send, body }, timeout + PATIENCE);
      reply = readReply(send, sentAt, outcome);
      if ('failure' in reply || reply.body.term > body.term) break;
    }
    return reply;
  }

  async call(exchange: string, { to, path, body }: Call, patience: number): Promise<Outcome> {
    const headers = { 'X-Exchange': exchange, 'X-From': this.#settings.id, 'X-To': to };
    const until = now() + patience;
    const address = this.addresses.get(to);
    if (address === undefined) return { failure: 'connection-refused' };
    const url = new URL(path, address);
    const outcome = this.#gate.isCut(to)
      ? null
      : await post(url, JSON.stringify(body), headers, patience);
    await this.#gate.resumed;
    if (outcome !== null && !this.#gate.isCut(to)) {
      this.#compare(to, path, outcome);
      return outcome;
    }
    // Nothing passes a cut link, and the caller only notices after a timeout.
    await delay(Math.max(0, until - now()));
    return { failure: 'timed-out' };
  }

  #compare(peer: NodeId, path: string, outcome: Outcome): void {
    if ('failure' in outcome) return;
    const { id, capabilities } = this.#settings;
    const own = capabilities.join();
    if (outcome.status === 404) {
      this.#warnOnce(`${peer} ${path}`, words.unknownCall(peer, path));
    } else if (outcome.status === 421) {
      this.#warnOnce(`${peer} address`, words.anotherNode(peer));
    } else if (outcome.status === 200 && outcome.capabilities !== own) {
      this.#warnOnce(peer, words.mixed(id, own, peer, outcome.capabilities));
    }
  }

  #warnOnce(subject: string, sentence: string): void {
    if (!this.#warned.has(subject)) this.#warn(sentence);
    this.#warned.add(subject);
  }
}
