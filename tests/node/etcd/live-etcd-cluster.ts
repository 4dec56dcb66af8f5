import { EtcdCluster, type EtcdClusterOptions } from '../../../src/node/etcd/cluster.js';
import { callEtcd, type EtcdRequest } from '../../../src/node/etcd/grpc-client.js';
import { ProtobufFields } from '../../../src/node/etcd/protobuf.js';
import type { EtcdMember } from '../../../src/node/etcd/member.js';
import {
  findFreeAddresses,
  prepareEtcdDataFolder,
  type EtcdDataFolder,
} from '../../../src/node/etcd/data-folder.js';
import { findEtcd, type EtcdBinary } from '../../../src/node/etcd/find-etcd.js';
import { epochNowMs as clock } from '../../../src/node/transport/clock-and-timer.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { MIN_DISPLAY_DELAY_MS } from '../../../src/external/live/display-delay-estimator.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import { parseStepEvent } from '../../../src/external/live/parse-node-responses.js';
import { configurationOf, type NodeId } from '../../../src/core/raft/node.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { findServer } from '../../../src/core/simulation/world.js';
import { judgeTexts } from '../../support/traces.js';

/** Null if it is not installed. `ETCD=PATH` names another one. */
export async function installedEtcd(): Promise<EtcdBinary | null> {
  const program = await findEtcd(process.env['ETCD'] ?? null).catch(() => null);
  if (!program) console.log('Tests with a real etcd are skipped, because etcd is not installed.');
  return program;
}

/** Interval between updates in ms, as on the page. */
const POLL_INTERVAL_MS = 50;
/** Time in ms between two updates that shows that the program stood still. */
const STALL_THRESHOLD_MS = 500;

export const SETTINGS = {
  ...DEFAULT_SETTINGS,
  heartbeatInterval: 100,
  electionTimeout: [1000, 2000],
} as const;

/** Asks a member for one of its own reports. It is empty if the call fails. */
async function reportOf(client: string, ...request: EtcdRequest): Promise<ProtobufFields> {
  const reply = await callEtcd(client, request, 5000);
  return reply instanceof ProtobufFields ? reply : new ProtobufFields(new Uint8Array());
}

/** The members or the key-value pairs in a report. */
const itemsOf = (report: ProtobufFields) => report.all(2).map((bytes) => new ProtobufFields(bytes));

/** Real etcd members, with the run that an attached page would show. */
export class LiveEtcdCluster {
  readonly cluster: EtcdCluster;
  readonly run: LiveRun;
  /** The output of all `GET /events`. */
  readonly saved: string[] = [];
  readonly dataFolder: EtcdDataFolder;
  /** The requests in the run that were heartbeats on the wire. */
  readonly heartbeats = new WeakSet<object>();
  readonly #stalls: (readonly [from: number, to: number])[] = [];
  #listenedAt = performance.now();
  /** This program's time at the run's time 0. The run is at least the display delay behind. */
  #origin = Infinity;
  /** The heartbeats' senders, receivers, times of arrival and indexes. Two messages can arrive at the same time. */
  readonly #beats = new Set<string>();
  /** Events that a page cannot read. */
  readonly #unread: string[] = [];
  readonly #timer = setInterval(() => this.#poll(), POLL_INTERVAL_MS);
  readonly #seen = new Map<EtcdMember, number>();
  /** Time in ms for which this program stands still after the next heartbeat. */
  #stall = 0;

  private constructor(cluster: EtcdCluster, dataFolder: EtcdDataFolder) {
    this.cluster = cluster;
    this.dataFolder = dataFolder;
    const { observer } = cluster;
    const leaves = observer.onSend.bind(observer);
    observer.onSend = (message, arrives) => {
      const { type, from, to, commit } = message;
      const hasLeft = leaves(message, arrives);
      if (type === 'Heartbeat') {
        this.#beats.add([from, to, arrives, commit].join());
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, this.#stall);
        this.#stall = 0;
      }
      return hasLeft;
    };
    const ids = cluster.members.map(({ tracker }) => tracker.id);
    this.run = new LiveRun(ids, SETTINGS, Infinity, 'figure-2');
  }

  static async start(
    program: EtcdBinary,
    nodes: number,
    options: Partial<EtcdClusterOptions> = {},
  ): Promise<LiveEtcdCluster> {
    const dataFolder = options.dataFolder ?? (await prepareEtcdDataFolder(null, nodes));
    const timing = { heartbeatInterval: 100, electionTimeout: 1000 };
    const defaults = { timing, latency: [12, 18], snapshotCount: null, origins: [] } as const;
    const all = { program, dataFolder, print: () => undefined, ...defaults, ...options };
    return new LiveEtcdCluster(await EtcdCluster.start(all), dataFolder);
  }

  /** The periods of the run, in ms, in which this program stood still and saw no message. */
  get stalls(): readonly (readonly [from: number, to: number])[] {
    return this.#stalls.map(([from, to]) => [from - this.#origin, to - this.#origin]);
  }

  member(id: NodeId): EtcdMember {
    return this.cluster.members.find(({ tracker }) => tracker.id === id) as EtcdMember;
  }

  send(id: NodeId, command: string): ReturnType<EtcdMember['handleCommand']> {
    return this.member(id).handleCommand('client', command, this.member(id).newExchangeId());
  }

  /** Repeats a command until it succeeds. Only for commands that may run twice. */
  sendUntilCommitted(id: NodeId, command: string): Promise<{ index: number; result: unknown }> {
    return pollUntil(`the reply to ${command}`, async () => {
      const { status, body } = await this.send(id, command);
      return status === 200 ? (body as { index: number; result: unknown }) : null;
    });
  }

  /** A member as the page shows it. */
  shown(id: NodeId): ReturnType<typeof findServer> {
    return findServer(this.run.tip.world, id);
  }

  /** Blocks this program between two heartbeats of one round, as a busy machine does. etcd keeps running. */
  stall(ms: number): void {
    this.#stall = ms;
  }

  /** Does what `etcdctl member add` does. Returns false if etcd refuses. */
  async add(via: NodeId, isLearner: boolean, url?: string): Promise<boolean> {
    const [peerUrl = ''] = url === undefined ? await findFreeAddresses(1) : [url];
    const request = ['Cluster/MemberAdd', { 1: peerUrl, 2: BigInt(isLearner) }] as const;
    return (await callEtcd(this.member(via).client, request, 5000)) instanceof ProtobufFields;
  }

  /** The members' peer URLs, as one member lists them. */
  async peerUrls(via: NodeId): Promise<readonly string[]> {
    const list = await reportOf(this.member(via).client, 'Cluster/MemberList', {});
    return itemsOf(list).map((member) => member.text(3));
  }

  /** Differences between the page and what the running members report. */
  async disagreements(): Promise<readonly string[]> {
    const running = this.cluster.members.filter(({ isRunning }) => isRunning);
    return (await Promise.all(running.map((member) => this.#disagreement(member)))).flat();
  }

  async #disagreement({ client, tracker: { id, disk } }: EtcdMember): Promise<readonly string[]> {
    const status = await reportOf(client, 'Maintenance/Status', {});
    const [leader, raftTerm, raftAppliedIndex] = [status.id(4), status.number(6), status.number(7)];
    const pairs = itemsOf(await reportOf(client, 'KV/Range', { 1: '\0', 2: '\0', 7: 1n }));
    // A learner does not list the members.
    const list = await reportOf(client, 'Cluster/MemberList', {});
    const members = list.has(2) ? itemsOf(list) : undefined;
    const server = this.shown(id);
    if (server === undefined) return [`${id} is not shown`];
    const { node, machine } = server;
    const { voters, learners } = configurationOf(node);
    const real = [
      [raftTerm, raftAppliedIndex, leader === disk.member],
      pairs.map((pair) => `${pair.text(1)}=${pair.text(5)}`).toSorted(),
      members?.map((one) => (one.has(5) ? `(${one.text(2)})` : one.text(2))).toSorted(),
    ].join(' ');
    const shown = [
      [node.currentTerm, node.lastApplied, node.leadership !== null],
      Object.entries(machine.toRecord())
        .map((pair) => pair.join('='))
        .toSorted(),
      members && [...voters.flat(), ...learners.map((name) => `(${name})`)].toSorted(),
    ].join(' ');
    return shown === real ? [] : [`${id} is shown as ${shown}, etcd says ${real}`];
  }

  /** All violations and findings that are reported for etcd, and all events that cannot be parsed. */
  falseAlarms(): readonly string[] {
    return [
      ...this.run.tip.safety.violations.map((violation) => JSON.stringify(violation)),
      ...this.#unread,
      ...this.saved.filter((event) => event.includes('"despite"')),
      ...judgeTexts(this.saved.join('')).findings.map(
        ({ divergence, step }) => `${divergence.kind}, line ${step.place.line}`,
      ),
    ];
  }

  async end(): Promise<void> {
    clearInterval(this.#timer);
    await this.cluster.end();
    this.dataFolder.cleanUp();
  }

  #poll(): void {
    const now = performance.now();
    if (now > this.#listenedAt + STALL_THRESHOLD_MS) this.#stalls.push([this.#listenedAt, now]);
    this.#listenedAt = now;
    for (const member of this.cluster.members) {
      const { id, capabilities = [] } = member.settings;
      const seen = this.#seen.get(member) ?? 0;
      if (this.shown(id) === undefined) this.run.addNode(id);
      if (seen === 0)
        this.run.recordConnection(id, { boot: member.boot, now: clock(), capabilities }, now);
      const observations = member.eventBuffer.eventsAfter(seen, Infinity) ?? [
        member.fullStateEvent(),
      ];
      for (const observation of observations) {
        const data = JSON.stringify(observation);
        const step = parseStepEvent(data);
        this.saved.push(`data: ${data}\n\n`);
        if (step?.facts.length !== observation.facts.length) this.#unread.push(data);
        for (const { to, arrives, path, body } of step?.sends ?? []) {
          if (path !== '/append_entries' || body.entries.length > 0) continue;
          if (this.#beats.delete([id, to, arrives, body.prevLogIndex].join()))
            this.heartbeats.add(body);
        }
        if (step !== null) this.run.enqueue({ kind: 'step', step }, now);
      }
      this.#seen.set(member, observations.at(-1)?.seq ?? seen);
    }
    this.run.processEvents(now);
    if (this.run.liveEdge > 0)
      this.#origin = Math.min(this.#origin, now - MIN_DISPLAY_DELAY_MS - this.run.liveEdge);
  }
}
