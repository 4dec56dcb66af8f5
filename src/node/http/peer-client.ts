import { setTimeout as delay } from 'node:timers/promises';
import type { ConfigurationWithIndex } from '../../core/raft/log.js';
import type { OutgoingRequest, ReplyInput } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  postJsonWithTimeout,
  type HttpRequestFailure,
  type HttpResponseOrFailure,
} from '../transport/post-json.js';
import { CLIENT_TIMEOUT_MS } from './client-response-queue.js';
import { CLUSTER_ID_HEADER } from './cluster-id.js';
import { epochNowMs } from '../transport/clock-and-timer.js';
import type { FaultInjector } from './fault-injector.js';
import { splitSnapshotIntoChunks } from './snapshot-chunks.js';
import { PeerDialects } from '../dialect/peer-dialects.js';
import { BAD_REPLY, parseRpcReply } from './schemas.js';
import type { HttpNodeSettings } from './node-settings.js';
import { httpNodeTexts } from './user-facing-texts.js';

export interface PeerRequest {
  readonly to: NodeId;
  readonly path: string;
  readonly body: object;
}

/** Sends requests to the other nodes, and warns about those that it cannot work with. */
export class PeerClient {
  /**
   * The peers' URLs, from the command line and from configurations. Removed members are kept, because they may still be
   * leader.
   */
  readonly addresses: Map<NodeId, URL>;
  readonly dialects = new PeerDialects();
  #lastConfigured: ConfigurationWithIndex | null = null;
  readonly #settings: HttpNodeSettings;
  readonly #faultInjector: FaultInjector;
  readonly #warn: (message: string) => void;
  readonly #getClusterId: () => string | undefined;
  readonly #warned = new Set<string>();

  constructor(
    settings: HttpNodeSettings,
    faultInjector: FaultInjector,
    warn: (message: string) => void,
    getClusterId: () => string | undefined,
  ) {
    this.#getClusterId = getClusterId;
    this.#settings = settings;
    this.addresses = new Map(settings.peers);
    this.#faultInjector = faultInjector;
    this.#warn = warn;
  }

  /** Takes the addresses from a log's configurations. Later ones win. */
  updateAddresses(configured: ConfigurationWithIndex | null): void {
    if (configured === null || configured === this.#lastConfigured) return;
    this.#lastConfigured = configured;
    const { previous, configuration } = configured;
    const addresses = { ...previous?.configuration.addresses, ...configuration.addresses };
    for (const [id, address] of Object.entries(addresses)) {
      if (id !== this.#settings.id) this.addresses.set(id, new URL(address));
    }
  }

  /** Sends an RPC, and returns its reply as input for the node, or the failure. */
  async sendRpc(
    exchange: string,
    send: OutgoingRequest,
    sentAt: number,
  ): Promise<ReplyInput | HttpRequestFailure> {
    const [, timeout] = this.#settings.electionTimeout;
    if (send.path !== '/install_snapshot') {
      const body = this.dialects.spell(send.to, send.body);
      return this.#readReply(send, sentAt, await this.post(exchange, { ...send, body }, timeout));
    }
    let reply: ReplyInput | HttpRequestFailure = BAD_REPLY;
    for (const body of splitSnapshotIntoChunks(send.body)) {
      const result = await this.post(exchange, { ...send, body }, timeout + CLIENT_TIMEOUT_MS);
      reply = this.#readReply(send, sentAt, result);
      if ('failure' in reply || reply.body.term > body.term) break;
    }
    return reply;
  }

  async post(
    exchange: string,
    { to, path, body }: PeerRequest,
    timeoutMs: number,
  ): Promise<HttpResponseOrFailure> {
    const clusterId = this.#getClusterId();
    const headers = {
      'X-Exchange': exchange,
      'X-From': this.#settings.id,
      'X-To': to,
      ...(clusterId !== undefined && { [CLUSTER_ID_HEADER]: clusterId }),
    };
    const deadline = epochNowMs() + timeoutMs;
    const address = this.addresses.get(to);
    if (address === undefined) return { failure: 'connection-refused' };
    const url = new URL(path, address);
    const result = this.#faultInjector.isCut(to)
      ? null
      : await postJsonWithTimeout(url, JSON.stringify(body), headers, timeoutMs);
    await this.#faultInjector.resumed;
    if (result !== null && !this.#faultInjector.isCut(to)) {
      this.#warnIfIncompatible(to, path, result);
      return result;
    }
    // Simulate a cut link by waiting until the deadline, because a real caller would notice only through a timeout.
    await delay(Math.max(0, deadline - epochNowMs()));
    return { failure: 'timed-out' };
  }

  #readReply(
    send: OutgoingRequest,
    sentAt: number,
    result: HttpResponseOrFailure,
  ): ReplyInput | HttpRequestFailure {
    if ('failure' in result) return result;
    const { to, path } = send;
    const { status, text } = result;
    if (status === 200) {
      const reply = parseRpcReply(send, sentAt, text);
      if (reply.ok) return reply.value;
      this.warnOnce(`${to} messages`, httpNodeTexts.invalidReply(to, path, reply.error));
    } else if (status !== 404 && status !== 421) {
      if (status === 400 && this.dialects.tryNumericIds(to, this.#settings.id)) return BAD_REPLY;
      this.warnOnce(`${to} status`, httpNodeTexts.requestRejectedByPeer(to, path, status, text));
    }
    return BAD_REPLY;
  }

  #warnIfIncompatible(peer: NodeId, path: string, result: HttpResponseOrFailure): void {
    if ('failure' in result) return;
    const { id, capabilities } = this.#settings;
    const ownCapabilities = capabilities.join();
    if (result.status === 404) {
      this.warnOnce(`${peer} ${path}`, httpNodeTexts.unknownCall(peer, path));
    } else if (result.status === 421) {
      this.warnOnce(`${peer} address`, httpNodeTexts.wrongNodeAtAddress(peer));
    } else if (result.status === 200 && result.capabilities !== ownCapabilities) {
      this.warnOnce(
        peer,
        httpNodeTexts.capabilityMismatch(id, ownCapabilities, peer, result.capabilities),
      );
    }
  }

  warnOnce(topic: string, message: string): void {
    if (!this.#warned.has(topic)) this.#warn(message);
    this.#warned.add(topic);
  }
}
