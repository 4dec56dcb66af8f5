import { randomBytes, randomInt } from 'node:crypto';
import { withCapabilities } from '../../core/raft/capabilities.js';
import type { StepClockAndTimeouts, RaftRequest } from '../../core/raft/messages.js';
import { configurationOf, nextDeadline, type NodeId } from '../../core/raft/node.js';
import { FIGURE_2_RULES, MEMORY_ONLY_RULES, type Rules } from '../../core/raft/rules.js';
import type {
  NodeStepEvent,
  NodeStepEventInput,
  AdminInput,
  ClientRequestOptions,
} from '../../core/server/node-step-event.js';
import { isSnapshotDue, stepServer } from '../../core/server/step-server.js';
import { removeWaitingClient, startRaftServer } from '../../core/server/raft-server.js';
import type { ForwardedCommand, RaftServer, ServerInput } from '../../core/server/raft-server.js';
import {
  ClientResponseQueue,
  forwardingFailureResponse,
  TIMED_OUT_RESPONSE,
  type ClientResponse,
  type JsonResponse,
} from './client-response-queue.js';
import { ClusterIdState } from './cluster-id.js';
import { DeadlineTimer, epochNowMs } from '../transport/clock-and-timer.js';
import type { PersistentStateStore } from './persistent-state-store.js';
import { FaultInjector, type ActiveFaults, type NodeFaultKind } from './fault-injector.js';
import { rejectUnsupportedRead, planAdminRequest } from './plan-admin-requests.js';
import { PeerOutbox, type OutgoingRpc } from './peer-outbox.js';
import { NodeEventBuffer } from './event-buffer.js';
import { PeerClient } from './peer-client.js';
import { parseClientReply, parseAdminReply } from './schemas.js';
import type { NodeRoutesBackend } from './node-routes-backend.js';
import { initialRaftServerState, type HttpNodeSettings } from './node-settings.js';
import { encodeFullStateEvent, encodeStepEvent, type UnflushedStep } from './event-encoding.js';

/** The services that a driver needs from its process. */
export interface NodeDriverServices {
  /** The store for persistent state, or null if everything stays in memory. */
  readonly disk: Pick<PersistentStateStore, 'name' | 'clusterId' | 'saved' | 'save'> | null;
  /** The URL at which peers reach the node; missing if it listens on several addresses. */
  readonly address?: string | undefined;
  /** How long a client waits for a result, in ms. The default is `CLIENT_TIMEOUT_MS`. */
  readonly clientTimeout?: number;
  readonly warn: (message: string) => void;
  /** Called if the disk has failed. The driver has stopped by then. */
  readonly onDiskFailure: (error: unknown) => void;
}

/**
 * Drives a server with a real clock, real randomness and real HTTP. Steps run immediately. Their output is flushed
 * at the end of the event loop's iteration, after the state has been saved. Commands that arrive together thus share
 * one sync and one RPC to each peer, and RPCs are sent before the responses to waiting clients.
 */
export class NodeDriver implements NodeRoutesBackend {
  readonly boot = randomBytes(3).toString('hex');
  readonly eventBuffer = new NodeEventBuffer();
  readonly settings: HttpNodeSettings;
  readonly extraStateFields: object;
  #server: RaftServer;
  #pendingSteps: UnflushedStep[] = [];
  #exchangeCount = 0;
  #stopped = false;
  readonly #services: NodeDriverServices;
  readonly #rules: Rules;
  readonly #faultInjector = new FaultInjector();
  readonly #peers: PeerClient;
  /** Tracks the cluster's ID. It is null without a disk, because nodes that forget entry 1 could choose a second ID. */
  readonly #clusterId: ClusterIdState | null;
  readonly #outboxes = new Map<NodeId, PeerOutbox>();
  readonly #clients: ClientResponseQueue;
  readonly #deadlineTimer = new DeadlineTimer(() => this.#handleDeadline());

  constructor(settings: HttpNodeSettings, services: NodeDriverServices) {
    const { capabilities, snapshotAfter } = settings;
    this.extraStateFields = { capabilities, disk: services.disk?.name ?? null, snapshotAfter };
    this.#services = services;
    this.#clients = new ClientResponseQueue(services.clientTimeout);
    this.#rules = withCapabilities(
      services.disk === null ? MEMORY_ONLY_RULES : FIGURE_2_RULES,
      capabilities,
    );
    this.#clusterId =
      services.disk && new ClusterIdState(services.disk.clusterId, services.disk.name);
    this.#peers = new PeerClient(settings, this.#faultInjector, services.warn, () =>
      this.#clusterId?.forCallsOf(this.#server.node),
    );
    this.settings = { ...settings, peers: this.#peers.addresses };
    const emptyServer = initialRaftServerState(settings);
    const at = this.#timing();
    this.#server = startRaftServer(services.disk?.saved ?? emptyServer, at, this.#rules);
    this.#peers.updateAddresses(this.#server.node.log.configured);
    this.#recordStep(this.#initialInput('start'), emptyServer, at.now);
    this.#deadlineTimer.set(nextDeadline(this.#server.node));
  }

  get server(): RaftServer {
    return this.#server;
  }

  get peerClient(): PeerClient {
    return this.#peers;
  }

  get clusterId(): string | undefined {
    return this.#clusterId?.final;
  }

  get faults(): ActiveFaults {
    return this.#faultInjector.faults;
  }

  fullStateEvent(): NodeStepEvent {
    this.#flush();
    return encodeFullStateEvent(this, this.#initialInput('snapshot'));
  }

  /**
   * Handles a peer's RPC, and resolves with the reply once the state is saved. Resolves with null if the peer is cut
   * off and must not get a reply.
   */
  async handleRpc(
    from: NodeId,
    request: RaftRequest,
    exchange: string,
    callerClusterId?: string,
  ): Promise<JsonResponse | null> {
    if (!(await this.#faultInjector.admits(from))) return null;
    const observed = { kind: 'request', exchange, from, ...request } as const;
    const { reply } = this.#runStep({ kind: 'request', ...request }, observed);
    this.#clusterId?.learnFrom(request, callerClusterId, this.#server.node);
    return reply && this.#clients.sendAfterSave({ status: 200, body: reply });
  }

  /**
   * Handles a command from a client (`from` is `client`) or from a peer that forwards one. Resolves when its result is
   * known or the client times out.
   */
  async handleCommand(
    from: NodeId,
    command: string,
    exchange: string,
    requestOptions: ClientRequestOptions = {},
  ): Promise<JsonResponse | null> {
    if (!(await this.#faultInjector.admits(from))) return null;
    const rejection = rejectUnsupportedRead(requestOptions, this.#rules);
    if (rejection !== null) return rejection;
    const response = await new Promise<JsonResponse>((respond) => {
      const call = this.#clients.add(
        exchange,
        respond,
        (lateCall) => void this.#timeOutClient(lateCall),
      );
      const clientInput = { kind: 'command', command, ...requestOptions } as const;
      const input = { ...clientInput, call, forwarded: from !== 'client' };
      const { forward, step } = this.#runStep(input, { ...clientInput, exchange, from });
      if (forward !== null) void this.#forward(forward, step);
    });
    return this.#faultInjector.isCut(from) ? null : response;
  }

  /** Handles an admin request, and resolves when its outcome is known. A follower forwards it like a command. */
  async handleAdminRequest(from: NodeId, adminRequest: AdminInput): Promise<JsonResponse | null> {
    if (!(await this.#faultInjector.admits(from))) return null;
    const { node } = this.#server;
    const addressOf = (id: NodeId) =>
      configurationOf(node).addresses?.[id] ??
      (id === node.id ? this.#services.address : this.#peers.addresses.get(id)?.origin);
    const plan = planAdminRequest(adminRequest, {
      node,
      rules: this.#rules,
      isForwarded: from !== 'client',
      addressOf,
    });
    if ('status' in plan) return plan;
    if ('input' in plan) {
      this.#runStep(plan.input, plan.input);
      return this.#clients.waitForResponse(() => plan.findResponse(this.#server.node));
    }
    const reply = parseAdminReply(
      await this.#peers.post(this.newExchangeId(), plan, this.#clients.timeoutMs),
    );
    return 'failure' in reply ? forwardingFailureResponse(plan.to, reply) : reply;
  }

  /** Injects a fault. If `peer` is null, a cut or heal applies to all peers. */
  applyFault(fault: NodeFaultKind, peer: NodeId | null): void {
    this.#faultInjector.apply(fault, peer === null ? [...this.settings.peers.keys()] : [peer]);
    this.#recordStep({ kind: 'fault', fault, peer });
    this.#deadlineTimer.set(nextDeadline(this.#server.node));
  }

  stop(): void {
    this.#flush();
    this.#stopped = true;
    this.#deadlineTimer.set(Infinity);
  }

  newExchangeId(): string {
    return `${this.settings.id}-${this.boot}-${++this.#exchangeCount}`;
  }

  // Steps

  #initialInput(kind: 'start' | 'snapshot'): NodeStepEventInput {
    const { capabilities } = this.settings;
    return { kind, ...(capabilities.length > 0 && { capabilities }) };
  }

  #timing(): StepClockAndTimeouts {
    const { heartbeatInterval, electionTimeout: electionTimeouts } = this.settings;
    const [min, max] = electionTimeouts;
    const electionTimeout = randomInt(min, max + 1);
    return { now: epochNowMs(), electionTimeout, electionTimeouts, heartbeatInterval };
  }

  #runStep(input: ServerInput, observed: NodeStepEventInput) {
    const before = this.#server;
    const at = this.#timing();
    const result = stepServer(before, input, at, this.#rules);
    this.#server = result.server;
    this.#clusterId?.finalizeIfCommitted(result.server.node);
    this.#peers.updateAddresses(result.server.node.log.configured);
    const step = this.#recordStep(observed, before, at.now, result.facts);
    for (const { call, status, body } of result.answers) {
      this.#respondToClient(call, { status, body }, step);
    }
    if (result.reply !== null && observed.kind === 'request') {
      step.answers.push({ exchange: observed.exchange, status: 200, body: result.reply });
    }
    for (const send of result.sends) {
      const outbox = this.#outboxes.get(send.to) ?? new PeerOutbox();
      this.#outboxes.set(send.to, outbox);
      outbox.enqueue({ send, step });
    }
    this.#deadlineTimer.set(nextDeadline(this.#server.node));
    return { reply: result.reply, forward: result.forward, step };
  }

  #handleDeadline(): void {
    // A paused process handles its expired timers when it resumes.
    if (!this.faults.paused && !this.#stopped)
      this.#runStep({ kind: 'deadline' }, { kind: 'deadline' });
  }

  /**
   * Records a step and schedules a flush. Readers get its event at that flush, when it is known which RPCs were sent.
   */
  #recordStep(
    input: NodeStepEventInput,
    before = this.#server,
    at = epochNowMs(),
    facts: UnflushedStep['facts'] = [],
  ): UnflushedStep {
    const [after, faults] = [this.#server, this.faults];
    const step = { at, input, sends: [], answers: [], facts, before: before.node, after, faults };
    if (this.#pendingSteps.length === 0) setImmediate(() => this.#flush());
    this.#pendingSteps.push(step);
    return step;
  }

  #flush(): void {
    if (isSnapshotDue(this.#server, this.settings.snapshotAfter)) {
      this.#runStep({ kind: 'compact' }, { kind: 'compact' });
    }
    const steps = this.#pendingSteps;
    this.#pendingSteps = [];
    if (steps.length === 0 || this.#stopped) return;
    try {
      this.#services.disk?.save(this.#server, this.clusterId);
    } catch (error) {
      // Stop the node instead of retrying, because the disk's contents are unknown after a failed sync.
      this.stop();
      this.#services.onDiskFailure(error);
      return;
    }
    for (const outbox of this.#outboxes.values()) {
      for (const message of outbox.takeSendable()) void this.#send(message, outbox, steps);
    }
    this.#clients.flushResponses();
    const firstSeq = this.eventBuffer.lastSeq + 1;
    this.eventBuffer.add(
      steps.map((step, i) => encodeStepEvent(step, this.boot, firstSeq + i)),
      this.#server,
    );
  }

  #respondToClient(call: number, response: ClientResponse, step: UnflushedStep): void {
    const sentResponse = this.#clients.queueResponse(call, response);
    if (sentResponse !== null) step.answers.push(sentResponse);
  }

  async #timeOutClient(call: number): Promise<void> {
    await this.#faultInjector.resumed;
    const before = this.#server;
    this.#server = removeWaitingClient(before, call);
    const step = this.#recordStep({ kind: 'deadline' }, before);
    this.#respondToClient(call, TIMED_OUT_RESPONSE, step);
  }

  // Calls to peers

  /**
   * Sends an RPC and handles its result. In the event stream, the RPC is listed under the step that caused it. If that
   * step was already published, the RPC is listed under the latest step instead.
   */
  async #send(
    message: OutgoingRpc,
    outbox: PeerOutbox,
    steps: readonly UnflushedStep[],
  ): Promise<void> {
    const { send, step } = message;
    const exchange = this.newExchangeId();
    (steps.includes(step) ? step : steps.at(-1))?.sends.push({ exchange, ...send });
    const from = send.to;
    const outcome = await this.#peers.sendRpc(exchange, send, step.at);
    outbox.markFinished(message);
    if ('failure' in outcome) {
      this.#recordStep({ kind: 'failure', exchange, from, failure: outcome.failure });
    } else {
      const { body } = outcome;
      this.#runStep(outcome, { kind: 'reply', exchange, from, status: 200, body });
    }
  }

  async #forward({ call, to, ...body }: ForwardedCommand, step: UnflushedStep): Promise<void> {
    const exchange = this.newExchangeId();
    const send = { to, path: '/request', body } as const;
    step.sends.push({ exchange, ...send });
    const outcome = parseClientReply(
      await this.#peers.post(exchange, send, this.#clients.timeoutMs),
    );
    if ('failure' in outcome) {
      const { failure } = outcome;
      const step = this.#recordStep({ kind: 'failure', exchange, from: to, failure });
      this.#respondToClient(call, forwardingFailureResponse(to, outcome), step);
    } else {
      const step = this.#recordStep({ kind: 'reply', exchange, from: to, ...outcome });
      this.#respondToClient(call, outcome, step);
    }
  }
}
