import type { Server } from 'node:http';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Fault } from '../http/driver.js';
import { answerAt, openServer } from '../http/listening.js';
import { Complaint } from '../http/options.js';
import { membersOf } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../core/raft/node.js';
import { Account } from './member-steps.js';
import { Disk } from './disk.js';
import { flagsOf, type Start } from './flags.js';
import { Links } from './proxy.js';
import { Member, type Shared } from './member.js';
import { freeAddresses, type Place } from './places.js';
import { MemberProcess } from './process.js';
import type { Program } from './program.js';
import { Roster } from './roster.js';
import { Witness } from './cluster-observer.js';
import { words } from './words.js';

/** How a cluster is started. */
export interface ClusterOptions extends Pick<Start, 'timing' | 'snapshotCount'> {
  readonly program: Program;
  readonly place: Place;
  /** Range of the travel time of a message, in ms. */
  readonly latency: readonly [number, number];
  /** The origins of the pages that may attach. */
  readonly origins: readonly string[];
  /** Prints a notice about a member. */
  readonly say: (sentence: string) => void;
}

/** Disks are also read for each message. */
const LOOK_EVERY = 20;

/** Time that a page needs to attach to a new member. */
const FOUND_WITHIN = 2000;

/** The page has no room for more. */
export const MOST_SERVERS = 9;

const FAULTS: readonly Fault[] = ['pause', 'resume', 'cut', 'heal', 'stop', 'start'];

/** Real etcd members on this machine, connected through a proxy that sees all their messages. */
export class EtcdCluster implements Shared {
  /** All servers that are or were members. */
  readonly members: Member[] = [];
  readonly links: Links;
  readonly witness: Witness;
  readonly #options: ClusterOptions;
  readonly #roster: Roster;
  /** Each member's HTTP server for the page. */
  readonly #doors = new Map<Member, { readonly server: Server; readonly url: URL }>();
  /** Added members that start as soon as the others know them. */
  readonly #joining = new Set<Member>();
  readonly #timer = setInterval(() => this.#look(), LOOK_EVERY);

  private constructor(options: ClusterOptions) {
    const roster = new Roster(options.place.seats);
    const witness = new Witness(roster.founders);
    const faultsOf = (id: NodeId) => witness.accounts.get(id)?.faults;
    const cuts = (a: NodeId, b: NodeId) => faultsOf(a)?.cut.includes(b) === true;
    this.#options = options;
    this.#roster = roster;
    this.witness = witness;
    this.links = new Links(options.latency, {
      names: roster.names,
      look: () => this.#look(),
      isPaused: (id) => faultsOf(id)?.paused === true,
      isRunning: (id) => faultsOf(id)?.down === false,
      isCut: (a, b) => cuts(a, b) || cuts(b, a),
      leaves: (message, arrives) => witness.leaves(message, arrives),
      arrives: (message) => witness.onDeliver(message),
      loses: (message) => witness.loses(message),
    });
    roster.onSeat = (id) => void this.#admit(id);
  }

  /** Starts the processes of all present members. */
  static async start(options: ClusterOptions): Promise<EtcdCluster> {
    const cluster = new EtcdCluster(options);
    const roster = cluster.#roster;
    const linked: Member[] = [];
    for (const id of roster.ids) {
      // oxlint-disable-next-line no-await-in-loop
      const member = await cluster.#seat(id);
      if (member !== null) linked.push(member);
      else if (roster.founders.includes(id)) {
        void cluster.end();
        throw new Complaint(words.portInUse(roster.urlOf(id)));
      }
    }
    cluster.#look();
    const present = cluster.#present;
    for (const member of cluster.members) {
      if (linked.includes(member) && present.includes(member.account.id)) member.start();
      else member.account.restate();
    }
    return cluster;
  }

  /** The addresses for the page. */
  get origins(): readonly string[] {
    return Array.from(this.#doors.values(), ({ url }) => url.origin);
  }

  readonly memberOf = (id: NodeId): string =>
    this.#roster.seats[id]?.member ?? this.witness.accounts.get(id)?.disk.member ?? '';

  /** Stops all members. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    this.#joining.clear();
    await Promise.all(this.members.map((member) => member.end()));
    this.links.close();
    for (const { server } of this.#doors.values()) server.close().closeAllConnections();
  }

  /** The members by the latest change that is known to be committed. */
  get #present(): readonly NodeId[] {
    const [latest] = this.members
      .map(({ account: { disk, node } }) =>
        disk.log.truncate(Math.max(disk.commit, node.commitIndex)),
      )
      .toSorted((a, b) => b.length - a.length);
    return latest?.configured ? membersOf(latest.configured.configuration) : this.#roster.founders;
  }

  #look(): void {
    // A new member asks any other for the list of members, and exits if it is not on it.
    for (const member of this.#joining) {
      const { id } = member.account;
      const knows = ({ account: { isActive, node } }: Member) =>
        !isActive || membersOf(configurationOf(node)).includes(id);
      if (!this.#present.includes(id) || !this.members.every(knows)) continue;
      this.#joining.delete(member);
      this.#options.say(words.joins(id));
      member.start();
    }
    for (const { account } of this.members) this.witness.look(account);
  }

  async #admit(id: NodeId): Promise<void> {
    const { place, say } = this.#options;
    place.keep(this.#roster.seats);
    const member = await this.#seat(id);
    const account = this.witness.accounts.get(id);
    account?.restate();
    // Gives pages time to find it, so that they see its first messages.
    await delay(this.#options.origins.length > 0 ? FOUND_WITHIN : 0);
    if (member !== null) this.#joining.add(member);
    else
      say(account ? words.cannotJoin(id, this.#roster.urlOf(id)) : words.tooMany(id, MOST_SERVERS));
  }

  /** Prepares a server. Returns null if the others cannot reach it. */
  async #seat(id: NodeId): Promise<Member | null> {
    if (this.members.length === MOST_SERVERS) return null;
    const { program, place, timing, snapshotCount, latency, origins, say } = this.#options;
    const { folder } = place;
    const roster = this.#roster;
    const { server, port } = await openServer({ host: '127.0.0.1', port: 0 });
    const [own = '', client = ''] = await freeAddresses(2);
    const disks = () => this.members.map(({ account }) => account.disk);
    const account = new Account(id, new Disk(join(folder, id), roster, disks), timing);
    const start = { id, folder, timing, snapshotCount, own, client };
    const process = new MemberProcess(program.path, () => flagsOf(start, roster, this.#present));
    process.onQuit = (reason) =>
      say(this.#present.includes(id) ? words.failed(id, reason) : words.removed(id));
    const member = new Member(account, process, this, {
      version: program.version,
      client,
      latency,
    });
    const url = new URL(`http://127.0.0.1:${port}`);
    for (const [other, door] of this.#doors) {
      other.meet(id, url);
      member.meet(other.account.id, door.url);
    }
    this.members.push(member);
    this.witness.accounts.set(id, account);
    this.#doors.set(member, { server, url });
    answerAt(server, member, { origins, names: ['localhost'], faults: FAULTS }, () => undefined);
    return (await this.links.open(id, roster.urlOf(id), own)) ? member : null;
  }
}
