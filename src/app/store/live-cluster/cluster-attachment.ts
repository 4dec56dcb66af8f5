/*
 * Connects the page to a cluster of real processes. A `NodeConnection` for each node streams its steps into a
 * `LiveRun`, which the page plays like a simulated run. A timer processes the queued steps and publishes the new
 * events. If a step mentions an unknown peer, the page looks up its address and connects to it too.
 *
 * The user's commands become HTTP requests. They are accepted only while the playhead is near the present.
 */
import { createStore } from 'zustand/vanilla';
import { MIN_DISPLAY_DELAY_MS } from '../../../external/live/display-delay-estimator.js';
import { LiveRun } from '../../../external/live/live-run.js';
import { toClientReply } from '../../../external/live/rpc-matcher.js';
import { membersOf } from '../../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../../core/raft/node.js';
import {
  parseClientReplyBody,
  type LiveNodeInfo,
} from '../../../external/live/parse-node-responses.js';
import type { NodeStepEvent } from '../../../core/server/node-step-event.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../../core/simulation/command.js';
import type { SimulationSettings } from '../../../core/simulation/settings.js';
import { findLeader } from '../../../core/simulation/world.js';
import type { ClientRequestStatus } from '../state/app-state.js';
import type { Raftarium } from '../store.js';
import type { LiveClusterSource } from '../state/live-cluster-source.js';
import type { LiveNode } from './node-addresses.js';
import { fetchNodeInfo, LiveRequestSender, type LivePostResult } from './http-requests.js';
import { NodeConnection } from './node-connection.js';
import { faultRequestsFor, type LiveFaultName } from './fault-requests.js';
import { ATTACH_HASH_PREFIX } from './attach-hash-prefix.js';
import { ClusterMarker } from './cluster-marker.js';
import { LiveEventRecorder } from './event-recorder.js';
import { replaceHash } from '../util/browser-address.js';

/** The reason why an action on real nodes is not possible, or failed. */
export type LiveActionError =
  | {
      readonly kind:
        | 'in-the-past'
        | 'only-simulated'
        | 'no-undo'
        | 'no-leader'
        | 'capability-off'
        | 'no-tab';
    }
  | {
      readonly kind:
        | 'no-restart'
        | 'no-faults'
        | 'no-answer'
        | 'refused'
        | 'unfinished'
        | 'interrupted';
      readonly node: NodeId;
      /** The node's error message, in English. */
      readonly reason?: string;
    };

interface AttachmentState {
  readonly nodes: readonly LiveNode[];
  /** A message for the user, until it is closed. */
  readonly notice: LiveActionError | null;
  /** The warnings from the proxies that watch the nodes, oldest first, in English. */
  readonly warnings: readonly string[];
}

/** Interval between updates of the run in ms, even while it is paused. */
const UPDATE_INTERVAL_MS = 100;

/** Shortest interval between two searches for new members, in ms. */
const DISCOVERY_INTERVAL_MS = 500;

/** Interval between two requests for the proxies' warnings, in ms. */
const WARNING_INTERVAL_MS = 2000;

/** Limit for the nodes on the page, including those that have joined since it attached. */
const MAX_NODES = 12;

/** Actions are possible within this many ms of the present. */
const MAX_ACTION_LAG_MS = 1000;

/** The page gives up on an action after this many ms. A node that is running reports its own timeout after 3 s. */
const ACTION_TIMEOUT_MS = 5000;

/** Real nodes on the page. Their reports become a run, and the user's actions are sent to them. */
export class ClusterAttachment implements LiveClusterSource {
  readonly run: LiveRun;
  readonly recording = new LiveEventRecorder();
  readonly settings: SimulationSettings;
  readonly isInferred: boolean;
  readonly store;
  readonly #raftarium: Raftarium;
  readonly #connections: NodeConnection[];
  readonly #clusterMarker = new ClusterMarker();
  readonly #senders = new Map<NodeId, LiveRequestSender>();
  readonly #timer: ReturnType<typeof setInterval>;
  #publishedTip;
  #closed = false;
  /** The `performance.now()` time of the last search for new members. */
  #lastDiscoveryAt = -Infinity;

  constructor(raftarium: Raftarium, nodes: readonly LiveNode[], settings: SimulationSettings) {
    this.#raftarium = raftarium;
    this.settings = settings;
    this.isInferred = nodes.some(isInferred);
    this.store = createStore<AttachmentState>()(() => ({ nodes, notice: null, warnings: [] }));
    const ids = nodes.map(({ id }) => id);
    const preset = nodes.some(isBehindProxy) ? 'figure-2' : 'memory-only';
    this.run = new LiveRun(ids, settings, undefined, preset);
    this.#publishedTip = this.run.tip;
    this.#connections = nodes.map((node) => this.#connect(node));
    this.#timer = setInterval(() => this.#extendRun(), UPDATE_INTERVAL_MS);
    const inferred = nodes.find(isInferred);
    if (inferred !== undefined) void this.#pollWarnings(inferred.origin);
  }

  /**
   * Polls a proxy for its warnings, such as about a message that it could not parse. The event stream cannot carry
   * warnings, because it only reports the steps of nodes.
   */
  async #pollWarnings(origin: string): Promise<void> {
    if (this.#closed) return;
    const warnings = (await fetchNodeInfo(origin))?.warnings;
    if (warnings !== undefined) this.store.setState({ warnings });
    setTimeout(() => void this.#pollWarnings(origin), WARNING_INTERVAL_MS);
  }

  #connect({ id, origin, info }: LiveNode): NodeConnection {
    const run = this.run;
    const listener = {
      onConnected: (info: LiveNodeInfo) => {
        run.recordConnection(id, info, performance.now());
        this.#clusterMarker.recordConnection(id, info.disk);
        const { nodes } = this.store.getState();
        const changed = nodes.map((node) => (node.id === id ? { ...node, info } : node));
        this.store.setState({ nodes: changed });
      },
      onStep: (step: NodeStepEvent) => {
        this.recording.add(this.#clusterMarker.mark(step));
        const partners = peersInStep(step, this.store.getState().nodes.some(isEtcd));
        if (partners.some((id) => !this.#findNode(id))) void this.#discoverMembers(origin);
        run.enqueue({ kind: 'step', step }, performance.now());
      },
      onDisconnected: () => {
        this.#clusterMarker.recordDisconnection(id);
        const now = performance.now();
        run.enqueue({ kind: 'gone', node: id, at: now }, now);
      },
    };
    return new NodeConnection(id, origin, listener, info);
  }

  /** Adds the members that a node knows and the page does not. */
  async #discoverMembers(at: string): Promise<void> {
    if (performance.now() < this.#lastDiscoveryAt + DISCOVERY_INTERVAL_MS) return;
    this.#lastDiscoveryAt = performance.now();
    for (const [id, origin] of Object.entries((await fetchNodeInfo(at))?.peers ?? {})) {
      this.#addNode({ id, origin, info: null });
    }
  }

  /** Keeps trying an address that no member knows: a node there may be waiting to be added. */
  async pollAddress(origin: string): Promise<void> {
    const info = await fetchNodeInfo(origin);
    if (info) this.#addNode({ id: info.id, origin, info });
    else if (!this.#closed) setTimeout(() => void this.pollAddress(origin), DISCOVERY_INTERVAL_MS);
  }

  #addNode(node: LiveNode): void {
    const { nodes } = this.store.getState();
    if (this.#closed || this.#findNode(node.id) || nodes.length >= MAX_NODES) return;
    this.store.setState({ nodes: [...nodes, node] });
    this.run.addNode(node.id);
    this.#connections.push(this.#connect(node));
  }

  /** Resolves when there is something to show, or after this many ms. */
  async waitForFirstData(timeoutMs: number): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    while (this.latestTime() === 0 && performance.now() < deadline) {
      await new Promise((resolve) => {
        setTimeout(resolve, UPDATE_INTERVAL_MS / 2);
      });
    }
  }

  latestTime(): number {
    this.run.processEvents(performance.now());
    return this.run.liveEdge;
  }

  close(): void {
    this.#closed = true;
    clearInterval(this.#timer);
    for (const connection of this.#connections) connection.close();
    // Remove the nodes from the URL, so that a reload does not reconnect.
    if (window.location.hash.startsWith(ATTACH_HASH_PREFIX)) replaceHash('');
  }

  dispatch(command: SimulationCommand): void {
    const { followsLive } = this.#raftarium.store.getState();
    if (!followsLive && this.latestTime() - this.#raftarium.playhead().time > MAX_ACTION_LAG_MS) {
      this.showNotice({ kind: 'in-the-past' });
      return;
    }
    this.showNotice(null);
    if (command.do === 'request') void this.#sendClientRequest(command);
    else if (command.do === 'transfer')
      void this.#postAdminRequest(CURRENT_LEADER_ALIAS, '/transfer', { to: command.to });
    else if (command.do === 'compact')
      void this.#postAdminRequest(command.node, '/compact', { index: command.index });
    else if (command.do === 'reconfigure') this.#reconfigure(command);
    else if (command.do === 'restart' && !this.store.getState().nodes.some(isBehindProxy))
      this.showNotice({ kind: 'no-restart', node: command.node });
    else {
      const faults = faultRequestsFor(command, this.store.getState().nodes);
      if (faults === null) this.showUnsupportedNotice();
      else for (const { node, fault, peer } of faults) void this.#injectFault(node, fault, peer);
    }
    this.run.recordAction({ at: this.run.liveEdge, command });
  }

  /**
   * Returns whether these nodes support a command. Nodes behind a proxy do not support `compact`, because they decide
   * for themselves when to take a snapshot.
   */
  supportsCommand(command: SimulationCommand): boolean {
    return command.do !== 'compact' || !this.store.getState().nodes.some(isBehindProxy);
  }

  /** Returns why the real nodes would reject a fault command, or undefined if no reason is known in advance. */
  refusalOf(command: SimulationCommand): 'onlySimulated' | 'noRestart' | 'noFaults' | undefined {
    const { nodes } = this.store.getState();
    switch (command.do) {
      case 'request':
      case 'transfer':
      case 'compact':
      case 'reconfigure':
        return undefined;
      case 'restart':
        return nodes.some(isBehindProxy) ? undefined : 'noRestart';
      default: {
        const faults = faultRequestsFor(command, nodes);
        if (faults === null) return 'onlySimulated';
        const isAllowed = faults.some(({ node }) => this.#findNode(node)?.info?.allowsFaults);
        return isAllowed ? undefined : 'noFaults';
      }
    }
  }

  showUnsupportedNotice(kind: 'only-simulated' | 'no-undo' = 'only-simulated'): void {
    this.showNotice({ kind });
  }

  /** Shows a notice about a failed action. Pass null to close it. */
  showNotice(notice: LiveActionError | null): void {
    this.store.setState({ notice });
  }

  #extendRun(): void {
    this.run.processEvents(performance.now());
    const { tip } = this.run;
    if (tip === this.#publishedTip || this.#raftarium.store.getState().liveSource !== this) return;
    this.#publishedTip = tip;
    this.#raftarium.publishNewEvents();
  }

  /** The node with this name, or the leader. Shows a notice if there is none. */
  #resolveTarget(to: NodeId): LiveNode | undefined {
    const { world } = this.#raftarium.playhead().moment;
    const target = this.#findNode(to === CURRENT_LEADER_ALIAS ? findLeader(world)?.id : to);
    if (target === undefined) this.showNotice({ kind: 'no-leader' });
    return target;
  }

  async #postAdminRequest(to: NodeId, path: string, body: object): Promise<void> {
    const target = this.#resolveTarget(to);
    if (target === undefined) return;
    const response = await this.#senderFor(target).postInTurn(path, body);
    if (!this.#closed && !hasStatus(response, 200))
      this.showNotice(noticeForFailure(response, target.id));
  }

  /** Requests a membership change. Only the addresses of non-members are sent, because the leader knows the others. */
  #reconfigure({
    to = CURRENT_LEADER_ALIAS,
    voters,
    learners,
    catchUp,
  }: Extract<SimulationCommand, { do: 'reconfigure' }>): void {
    const leader = findLeader(this.run.tip.world);
    const members = leader === null ? [] : membersOf(configurationOf(leader.node));
    const others = this.store.getState().nodes.filter(({ id }) => !members.includes(id));
    const addresses = Object.fromEntries(others.map(({ id, origin }) => [id, origin]));
    void this.#postAdminRequest(to, '/members', { voters, learners, catchUp, addresses });
  }

  async #sendClientRequest(command: Extract<SimulationCommand, { do: 'request' }>): Promise<void> {
    const { do: _do, to, sequence, ...unnumbered } = command;
    const target = this.#resolveTarget(to);
    if (target === undefined) return;
    // Without sessions, a real node refuses a sequence number, whereas a simulated one ignores it. Omit the number, so
    // that a retry is executed twice in both.
    const hasSessions = this.store
      .getState()
      .nodes.some(({ info }) => info?.capabilities?.includes('sessions'));
    const request = hasSessions ? { ...unnumbered, sequence } : unnumbered;
    const pending: ClientRequestStatus = {
      call: NO_EXCHANGE_ID,
      command: request.command,
      node: target.id,
      answer: null,
    };
    this.#raftarium.setClientRequest(pending);
    const response = await this.#senderFor(target).postInTurn('/request', request);
    // A frozen node reports no step for the request, so the diagram cannot show that the page gave up.
    if (isTimedOut(response) && !this.#closed)
      this.showNotice({ kind: 'unfinished', node: target.id });
    if (hasStatus(response, 400) && !this.#closed) {
      this.#raftarium.store.setState({ clientRequest: null });
      this.showNotice(noticeForFailure(response, target.id));
      return;
    }
    const outcome =
      'failure' in response
        ? response
        : toClientReply(response.status, parseClientReplyBody(response.body));
    // Delay the reply by as much as the live view lags, so that it does not appear before the events that caused it.
    await new Promise((resolve) => {
      setTimeout(resolve, MIN_DISPLAY_DELAY_MS);
    });
    const { clientRequest: now } = this.#raftarium.store.getState();
    if (!this.#closed && now === pending)
      this.#raftarium.setClientRequest({ ...pending, answer: outcome });
  }

  async #injectFault(node: NodeId, fault: LiveFaultName, peer: NodeId | null): Promise<void> {
    const target = this.#findNode(node);
    if (target?.info?.allowsFaults !== true) {
      this.showNotice({ kind: target?.info == null ? 'no-answer' : 'no-faults', node });
      return;
    }
    const response = await this.#senderFor(target).postNow(
      `/fault/${fault}`,
      peer === null ? {} : { peer },
    );
    if (!this.#closed && !hasStatus(response, 200))
      this.showNotice({ kind: isTimedOut(response) ? 'unfinished' : 'interrupted', node });
  }

  #senderFor({ id, origin }: LiveNode): LiveRequestSender {
    // The proxy of an etcd member waits up to three election timeouts for a result.
    const isEtcdCluster = this.store.getState().nodes.some(isEtcd);
    const timeoutMs =
      ACTION_TIMEOUT_MS + (isEtcdCluster ? 3 * this.settings.electionTimeout[0] : 0);
    const sender = this.#senders.get(id) ?? new LiveRequestSender(origin, timeoutMs);
    this.#senders.set(id, sender);
    return sender;
  }

  #findNode(id: NodeId | undefined): LiveNode | undefined {
    return this.store.getState().nodes.find((node) => node.id === id);
  }
}

/** A placeholder id for the page's own request, which has no exchange number in the run. */
const NO_EXCHANGE_ID = -1;

const isEtcd = ({ info }: LiveNode) => info?.etcd !== undefined;

const isInferred = ({ info }: LiveNode) => info?.inferred === true;

/**
 * Returns whether a node is reached through a proxy. The proxy stays reachable when the node's process stops, so the
 * page can restart the node.
 */
const isBehindProxy = (node: LiveNode) => isEtcd(node) || isInferred(node);

const hasStatus = (result: LivePostResult, status: number) =>
  'status' in result && result.status === status;

const isTimedOut = (result: LivePostResult) =>
  'failure' in result && result.failure === 'timed-out';

function noticeForFailure(response: LivePostResult, node: NodeId): LiveActionError {
  if ('failure' in response)
    return { kind: isTimedOut(response) ? 'unfinished' : 'interrupted', node };
  if (response.status === 404) return { kind: 'only-simulated' };
  const { error = '' } = { ...parseClientReplyBody(response.body) } as { readonly error?: string };
  if (error.includes('--capabilities')) return { kind: 'capability-off' };
  const isOutcomeUnknown = ['timed-out', 'given-up', 'outcome-unknown'].includes(error);
  return isOutcomeUnknown
    ? { kind: 'unfinished', node }
    : { kind: 'refused', node, reason: error.slice(0, 200) };
}

/**
 * Returns the nodes that a step sends to or receives a request from. For etcd, it adds the current members, which etcd
 * reports with each step.
 */
function peersInStep(
  { input, sends, state }: NodeStepEvent,
  isEtcdCluster: boolean,
): readonly NodeId[] {
  const members =
    isEtcdCluster && state.firstConfiguration ? membersOf(state.firstConfiguration) : [];
  return [
    ...members,
    ...sends.map(({ to }) => to),
    ...(input.kind === 'request' ? [input.from] : []),
  ];
}
