/*
 * Runs unmodified etcd processes so that the page can display them. All their peer traffic passes through
 * `EtcdPeerProxy`, which delays or drops it. `EtcdClusterObserver` combines these messages with the members'
 * write-ahead logs to infer each member's Raft steps. Each `EtcdMember` serves those steps to the page through the same
 * HTTP interface as our own nodes. The members listen only on Unix sockets, so every caller must pass a proxy.
 */
import { rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { openHttpServer } from '../http/start-node.js';
import { serveObservedNode } from '../observed/serve-observed-node.js';
import { UsageError } from '../terminal/usage-error.js';
import { membersOf } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../core/raft/node.js';
import { EtcdMemberTracker } from './member-tracker.js';
import { EtcdMemberDiskReader } from './member-disk-reader.js';
import { openEtcdClientProxy, type EtcdClientProxy } from './client-proxy.js';
import {
  etcdCommandLineFlags,
  CLIENT_SOCKET,
  PEER_SOCKET,
  type EtcdMemberConfig,
} from './command-line-flags.js';
import { lastRecordedVersion } from './describe-entries.js';
import { EtcdPeerProxy } from './proxy.js';
import { EtcdMember, type EtcdClusterContext } from './member.js';
import { createSocketFolder, type EtcdDataFolder } from './data-folder.js';
import { EtcdProcess } from './process.js';
import type { EtcdBinary } from './find-etcd.js';
import { EtcdRoster } from './roster.js';
import { EtcdClusterObserver } from './cluster-observer.js';
import { etcdCliTexts } from './cli-texts.js';

/** How a cluster is started. */
export interface EtcdClusterOptions extends Pick<EtcdMemberConfig, 'timing' | 'snapshotCount'> {
  readonly program: EtcdBinary;
  readonly dataFolder: EtcdDataFolder;
  /** Range of the travel time of a message, in ms. */
  readonly latency: readonly [number, number];
  /** The origins of the pages that may attach. */
  readonly origins: readonly string[];
  /** Prints a notice about a member. */
  readonly print: (sentence: string) => void;
}

/** The interval for polling the members' disks. Disks are also read for each message. */
const POLL_INTERVAL_MS = 20;

/** Time that a page needs to attach to a new member. */
const ATTACH_DELAY_MS = 2000;

/** The maximum number of members, which is as many as the page can display. */
export const MAX_ETCD_SERVERS = 9;

/** Real etcd members on this machine, connected through a proxy that sees all their messages. */
export class EtcdCluster implements EtcdClusterContext {
  /** All servers that are or were members. */
  readonly members: EtcdMember[] = [];
  readonly proxy: EtcdPeerProxy;
  readonly observer: EtcdClusterObserver;
  readonly #options: EtcdClusterOptions;
  readonly #roster: EtcdRoster;
  /** Each member's HTTP server for the page. */
  readonly #endpoints = new Map<EtcdMember, { readonly server: Server; readonly url: URL }>();
  readonly #clientProxies: EtcdClientProxy[] = [];
  readonly #socketFolder = createSocketFolder();
  /** Added members that start as soon as the others know them. */
  readonly #joining = new Set<EtcdMember>();
  readonly #timer = setInterval(() => this.#poll(), POLL_INTERVAL_MS);

  private constructor(options: EtcdClusterOptions) {
    const roster = new EtcdRoster(options.dataFolder.servers);
    const observer = new EtcdClusterObserver(roster.founders);
    const faultsOf = (id: NodeId) => observer.trackers.get(id)?.faults;
    const cuts = (a: NodeId, b: NodeId) => faultsOf(a)?.cut.includes(b) === true;
    this.#options = options;
    this.#roster = roster;
    this.observer = observer;
    this.proxy = new EtcdPeerProxy(options.latency, {
      names: roster.names,
      pollDisks: () => this.#poll(),
      isPaused: (id) => faultsOf(id)?.paused === true,
      isRunning: (id) => faultsOf(id)?.down === false,
      isCut: (a, b) => cuts(a, b) || cuts(b, a),
      onSend: (message, arrives) => observer.onSend(message, arrives),
      onDeliver: (message) => observer.onDeliver(message),
      onLoss: (message) => observer.onLoss(message),
    });
    roster.onNewMember = (id) => void this.#admitMember(id);
  }

  /** Starts the processes of all present members. */
  static async start(options: EtcdClusterOptions): Promise<EtcdCluster> {
    const cluster = new EtcdCluster(options);
    const roster = cluster.#roster;
    const linked: EtcdMember[] = [];
    for (const id of roster.ids) {
      const member = await cluster.#createMember(id);
      if (member !== null) linked.push(member);
      else if (roster.founders.includes(id)) {
        void cluster.end();
        throw new UsageError(etcdCliTexts.portInUse(roster.urlOf(id)));
      }
    }
    cluster.#poll();
    const currentMembers = cluster.#currentMembers;
    for (const member of cluster.members) {
      if (linked.includes(member) && currentMembers.includes(member.tracker.id)) member.start();
      else member.tracker.resync();
    }
    return cluster;
  }

  /** The origins of the members' HTTP endpoints, to which the page connects. */
  get origins(): readonly string[] {
    return Array.from(this.#endpoints.values(), ({ url }) => url.origin);
  }

  readonly memberOf = (id: NodeId): string =>
    this.#roster.servers[id]?.member ?? this.observer.trackers.get(id)?.disk.member ?? '';

  /** Stops all members. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    this.#joining.clear();
    await Promise.all(this.members.map((member) => member.end()));
    this.proxy.close();
    for (const { server } of this.#endpoints.values()) server.close().closeAllConnections();
    for (const { close } of this.#clientProxies) close();
    rmSync(this.#socketFolder, { recursive: true, force: true });
  }

  /** The members according to the latest configuration that is known to be committed. */
  get #currentMembers(): readonly NodeId[] {
    const [latest] = this.members
      .map(({ tracker: { disk, node } }) =>
        disk.log.truncate(Math.max(disk.commit, node.commitIndex)),
      )
      .toSorted((a, b) => b.length - a.length);
    return latest?.configured ? membersOf(latest.configured.configuration) : this.#roster.founders;
  }

  #poll(): void {
    // Start a new member only once all running members know of it. At startup, it fetches the member list from any
    // peer, and exits if it is not listed.
    for (const member of this.#joining) {
      const { id } = member.tracker;
      const knowsNewMember = ({ tracker: { isActive, node } }: EtcdMember) =>
        !isActive || membersOf(configurationOf(node)).includes(id);
      if (!this.#currentMembers.includes(id) || !this.members.every(knowsNewMember)) continue;
      this.#joining.delete(member);
      this.#options.print(etcdCliTexts.joins(id));
      member.start();
    }
    for (const { tracker } of this.members) this.observer.pollDisk(tracker);
  }

  async #admitMember(id: NodeId): Promise<void> {
    const { dataFolder, print } = this.#options;
    dataFolder.saveRoster(this.#roster.servers);
    const member = await this.#createMember(id);
    const tracker = this.observer.trackers.get(id);
    tracker?.resync();
    // Give open pages time to discover the new member, so that they see its first messages.
    await delay(this.#options.origins.length > 0 ? ATTACH_DELAY_MS : 0);
    if (member !== null) this.#joining.add(member);
    else if (tracker) print(etcdCliTexts.cannotJoin(id, this.#roster.urlOf(id)));
    else print(etcdCliTexts.tooMany(id, MAX_ETCD_SERVERS));
  }

  #describeExit({ id, disk }: EtcdMemberTracker, reason: string): string {
    if (!this.#currentMembers.includes(id)) return etcdCliTexts.removed(id);
    const failure = etcdCliTexts.failed(id, reason);
    // Mention a version mismatch as a possible cause. For example, 3.7 cannot apply some entries that 3.5 writes.
    const version = lastRecordedVersion(disk.entries(1));
    return version === undefined || this.#options.program.version.startsWith(`${version}.`)
      ? failure
      : `${failure}\n${etcdCliTexts.otherVersion(version)}`;
  }

  /** Creates a member without starting it. Returns null if the cluster is full or the others could not reach it. */
  async #createMember(id: NodeId): Promise<EtcdMember | null> {
    if (this.members.length === MAX_ETCD_SERVERS) return null;
    const { program, dataFolder, timing, snapshotCount, latency, origins, print } = this.#options;
    const { folder } = dataFolder;
    const roster = this.#roster;
    const { server, port } = await openHttpServer({ host: '127.0.0.1', port: 0 });
    const workingFolder = join(this.#socketFolder, id);
    const clientProxy = await openEtcdClientProxy(join(workingFolder, CLIENT_SOCKET));
    this.#clientProxies.push(clientProxy);
    const client = clientProxy.url;
    const disks = () => this.members.map(({ tracker }) => tracker.disk);
    const tracker = new EtcdMemberTracker(
      id,
      new EtcdMemberDiskReader(join(folder, id), roster, disks),
      timing,
    );
    const config = { id, folder, timing, snapshotCount, client };
    const process = new EtcdProcess(program.path, workingFolder, () =>
      etcdCommandLineFlags(config, roster, this.#currentMembers),
    );
    process.onUnexpectedExit = (reason) => print(this.#describeExit(tracker, reason));
    const info = { version: program.version, client, latency };
    const member = new EtcdMember(tracker, process, this, info);
    const url = new URL(`http://127.0.0.1:${port}`);
    for (const [other, endpoint] of this.#endpoints) {
      other.addPeer(id, url);
      member.addPeer(other.tracker.id, endpoint.url);
    }
    this.members.push(member);
    this.observer.trackers.set(id, tracker);
    this.#endpoints.set(member, { server, url });
    serveObservedNode(server, member, origins);
    const peerSocket = join(workingFolder, PEER_SOCKET);
    return (await this.proxy.open(id, roster.urlOf(id), peerSocket)) ? member : null;
  }
}
