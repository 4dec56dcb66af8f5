import { setTimeout as delay } from 'node:timers/promises';
import {
  TIMED_OUT_RESPONSE,
  UNREACHABLE_RESPONSE,
  type ClientResponse,
  type JsonResponse,
} from '../http/client-response-queue.js';
import { epochNowMs } from '../transport/clock-and-timer.js';
import { cutOffPeersAfterLinkChange, type NodeFaultKind } from '../http/fault-injector.js';
import type { NodeEventBuffer } from '../http/event-buffer.js';
import type { NodeRoutesBackend } from '../http/node-routes-backend.js';
import { formatKvCommand, parseKvCommand, type KvCommand } from '../../core/kv/command.js';
import { ETCD_CAPABILITIES } from '../../core/raft/capabilities.js';
import { termAt, type NodeId } from '../../core/raft/node.js';
import type {
  NodeStepEvent,
  AdminInput,
  ClientRequestOptions,
} from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import type { EtcdMemberTracker } from './member-tracker.js';
import {
  callEtcd,
  etcdRequestForKvCommand,
  etcdRequestForAdminInput,
  responseForEtcdRejection,
  resultOfEtcdReply,
  type EtcdRequest,
} from './grpc-client.js';
import type { EtcdPeerProxy } from './proxy.js';
import type { EtcdProcess } from './process.js';
import type { EtcdClusterObserver } from './cluster-observer.js';
import { etcdCliTexts } from './cli-texts.js';

/** A member's version and the address for its clients, such as etcdctl. */
interface MemberInfo {
  readonly version: string;
  readonly client: string;
  /** Range of the travel time of a message, in ms. */
  readonly latency: readonly [number, number];
}

/** The parts of a cluster that its members share. */
export interface EtcdClusterContext {
  readonly proxy: EtcdPeerProxy;
  readonly observer: EtcdClusterObserver;
  readonly members: readonly EtcdMember[];
  /** The ID of a member, by its name. */
  readonly memberOf: (id: NodeId) => string;
}

/**
 * One etcd member behind the HTTP interface of a node (docs/reference/http.md). It also responds while its process is
 * down.
 */
export class EtcdMember implements NodeRoutesBackend {
  readonly tracker: EtcdMemberTracker;
  readonly settings: NodeRoutesBackend['settings'];
  readonly #process: EtcdProcess;
  readonly #cluster: EtcdClusterContext;
  readonly #info: MemberInfo;
  readonly #timeoutMs: number;
  /** The other members' URLs, exposed as `settings.peers`. */
  readonly #peers = new Map<NodeId, URL>();
  #exchangeCount = 0;
  /** The highest index in a reply to a client. */
  #highestRepliedIndex = 0;
  /** True if the member should restart as soon as its process has exited. */
  #startsAgain = false;

  constructor(
    tracker: EtcdMemberTracker,
    process: EtcdProcess,
    cluster: EtcdClusterContext,
    info: MemberInfo,
  ) {
    const { heartbeatInterval, electionTimeout } = tracker.timers.timing;
    this.tracker = tracker;
    this.#process = process;
    this.#cluster = cluster;
    this.#info = info;
    // The timeout leaves enough time to elect a new leader.
    this.#timeoutMs = Math.max(3000, 3 * electionTimeout);
    this.settings = {
      id: tracker.id,
      peers: this.#peers,
      capabilities: ETCD_CAPABILITIES,
      heartbeatInterval,
      electionTimeout: [electionTimeout, 2 * electionTimeout],
    };
    process.onExit = (wasKilled) => this.#onExit(wasKilled);
    process.onLine = (line) => {
      if (line.includes(STEP_DOWN_LOG_LINE)) cluster.observer.onStepDown(tracker);
    };
  }

  addPeer(id: NodeId, url: URL): void {
    this.#peers.set(id, url);
  }

  get boot(): string {
    return this.tracker.boot;
  }

  get eventBuffer(): NodeEventBuffer {
    return this.tracker.eventBuffer;
  }

  get server(): RaftServer {
    return this.tracker.server;
  }

  get faults(): NodeRoutesBackend['faults'] {
    return this.tracker.faults;
  }

  get isRunning(): boolean {
    return this.#process.isRunning;
  }

  get client(): string {
    return this.#info.client;
  }

  get extraStateFields(): object {
    return {
      capabilities: ETCD_CAPABILITIES,
      disk: this.boot,
      etcd: { ...this.#info, member: this.#cluster.memberOf(this.tracker.id) },
    };
  }

  fullStateEvent(): NodeStepEvent {
    return this.tracker.fullStateEvent();
  }

  newExchangeId(): string {
    return `${this.tracker.id}-${this.boot}-c${++this.#exchangeCount}`;
  }

  start(): void {
    this.#startsAgain = this.#process.isEnding;
    if (this.#process.isRunning) return;
    this.#process.start();
    this.tracker.markStarting();
  }

  async end(): Promise<void> {
    await this.#stop();
    this.tracker.disk.close();
  }

  applyFault(fault: NodeFaultKind, peer: NodeId | null): void {
    if (fault === 'start') this.start();
    else if (fault === 'stop') void this.#stop();
    else if (fault === 'pause' || fault === 'resume') this.#pause(fault);
    else this.#cut(fault, peer);
  }

  #stop(): Promise<void> {
    this.#startsAgain = false;
    return this.#process.kill();
  }

  #pause(fault: 'pause' | 'resume'): void {
    const paused = fault === 'pause';
    if (this.faults.down || this.faults.paused === paused) return;
    this.#process[fault]();
    this.tracker.recordInput({ kind: 'fault', fault, peer: null }, { paused });
  }

  #cut(fault: 'cut' | 'heal', peer: NodeId | null): void {
    const peers = peer === null ? [...this.#peers.keys()] : [peer];
    const cut = cutOffPeersAfterLinkChange(fault, peers, this.faults);
    this.tracker.recordInput({ kind: 'fault', fault, peer }, { cut });
    this.#cluster.proxy.heal();
  }

  #onExit(wasKilled: boolean): void {
    this.#cluster.observer.onExit(this.tracker, wasKilled);
    if (this.#startsAgain) this.start();
  }

  /** Forwards an admin request to the leader. */
  async handleAdminRequest(_: NodeId, request: AdminInput): Promise<JsonResponse> {
    const { members, memberOf } = this.#cluster;
    const leader = members.find(({ tracker }) => tracker.id === this.tracker.node.leaderId) ?? this;
    const call = etcdRequestForAdminInput(request, leader.tracker.node, memberOf);
    if (call === null)
      return { status: 409, body: { error: etcdCliTexts.unsupportedAdminRequest } };
    const reply = await callEtcd(leader.client, call, this.#timeoutMs);
    if (reply === null) return TIMED_OUT_RESPONSE;
    if ('code' in reply) {
      const error = reply.message;
      return /timed out|stopped/.test(error)
        ? TIMED_OUT_RESPONSE
        : { status: 409, body: { error } };
    }
    const { commitIndex: index, currentTerm: term } = leader.tracker.node;
    return { status: 200, body: { index, term, result: null } };
  }

  /** Passes a client's command on to etcd. */
  async handleCommand(
    from: NodeId,
    text: string,
    exchange: string,
    { read }: ClientRequestOptions = {},
  ): Promise<JsonResponse> {
    const { tracker } = this;
    const parsed = parseKvCommand(text);
    const call = parsed.ok ? etcdRequestForKvCommand(parsed.command, read === 'local') : null;
    if (!parsed.ok || call === null)
      return { status: 400, body: { error: etcdCliTexts.unsupportedCommand } };
    if (this.faults.down === true) return UNREACHABLE_RESPONSE;
    tracker.recordInput({
      kind: 'command',
      exchange,
      from,
      command: text,
      ...(read === 'local' && { read }),
    });
    const replied =
      read === 'local' ? [] : this.#cluster.members.map((item) => item.#highestRepliedIndex);
    const before = Math.max(tracker.node.commitIndex, ...replied);
    const response = await this.#submit(call, parsed.command, before);
    if (!tracker.faults.down)
      tracker.recordInput({ kind: 'deadline' }).answers.push({ exchange, ...response });
    return response;
  }

  /**
   * Sends a command to etcd and builds the client's response. Entries up to the index `before` were committed earlier.
   */
  async #submit(call: EtcdRequest, command: KvCommand, before: number): Promise<ClientResponse> {
    const sentAt = epochNowMs();
    const reply = await callEtcd(this.client, call, this.#timeoutMs);
    if (reply === null)
      return epochNowMs() - sentAt > this.#timeoutMs / 2 ? TIMED_OUT_RESPONSE : UNKNOWN_RESPONSE;
    if ('code' in reply) return responseForEtcdRejection(reply) ?? UNKNOWN_RESPONSE;
    const index = await this.#indexOf(command, before);
    this.#highestRepliedIndex = Math.max(this.#highestRepliedIndex, index);
    const term = termAt(this.tracker.disk.log, index);
    return { status: 200, body: { index, term, result: resultOfEtcdReply(command, reply) } };
  }

  /**
   * Finds a command's log index, which etcd does not return, by searching the entries after `before`. A read has no
   * entry, and gets the latest index. Waits until the member's messages show that it has applied the entry.
   */
  async #indexOf(command: KvCommand, before: number): Promise<number> {
    const text = formatKvCommand(command);
    const end = epochNowMs() + this.#timeoutMs;
    for (;;) {
      const { node, disk } = this.tracker;
      const found = disk.log.slice(before + 1).findIndex((item) => item.command === text);
      const index = found === -1 ? Math.max(before, node.commitIndex) : before + 1 + found;
      const isShown = index <= node.commitIndex && (found !== -1 || command.do === 'GET');
      if (isShown || epochNowMs() > end) return Math.min(index, disk.log.length);
      await delay(2);
    }
  }
}

/**
 * The line that etcd logs when a leader steps down because it hears from no majority (D§6.2). Nothing else reveals this
 * event.
 */
const STEP_DOWN_LOG_LINE = 'stepped down to follower since quorum is not active';

const UNKNOWN_RESPONSE: ClientResponse = { status: 503, body: { error: 'outcome-unknown' } };
