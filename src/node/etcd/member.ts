import { setTimeout as delay } from 'node:timers/promises';
import type { Said } from '../http/clients.js';
import { now } from '../http/clock.js';
import type { Fault } from '../http/driver.js';
import type { Past } from '../http/event-buffer.js';
import type { Served } from '../http/served.js';
import { formatCommand, parseCommand, type Command } from '../../core/kv/command.js';
import { AS_ETCD } from '../../core/raft/capabilities.js';
import { termAt, type NodeId } from '../../core/raft/node.js';
import type { Answered, Observation, Order, Wishes } from '../../core/server/event-stream.js';
import type { Server } from '../../core/server/server.js';
import type { Account } from './member-steps.js';
import { ask, callFor, callForOrder, resultOf } from './gateway.js';
import type { Links } from './proxy.js';
import type { MemberProcess } from './process.js';
import type { Witness } from './cluster-observer.js';
import { words } from './words.js';

/** A member's version and the address for its clients, such as etcdctl. */
interface About {
  readonly version: string;
  readonly client: string;
  /** Range of the travel time of a message, in ms. */
  readonly latency: readonly [number, number];
}

/** The parts of a cluster that its members share. */
export interface Shared {
  readonly links: Links;
  readonly witness: Witness;
  readonly members: readonly Member[];
  /** The ID of a member, by its name. */
  readonly memberOf: (id: NodeId) => string;
}

/** One etcd member behind the HTTP interface of a node (docs/http.md). It also responds while its process is down. */
export class Member implements Served {
  readonly account: Account;
  readonly settings: Served['settings'];
  /** Its peers speak etcd's own protocol. */
  readonly request = null;
  readonly #process: MemberProcess;
  readonly #shared: Shared;
  readonly #about: About;
  readonly #patience: number;
  /** The addresses of the others, for `settings`. */
  readonly #peers = new Map<NodeId, URL>();
  #named = 0;
  /** The highest index in a reply to a client. */
  #replied = 0;
  /** True if it is to start as soon as its process has ended. */
  #startsAgain = false;

  constructor(account: Account, process: MemberProcess, shared: Shared, about: About) {
    const { heartbeatInterval, electionTimeout } = account.timers.timing;
    this.account = account;
    this.#process = process;
    this.#shared = shared;
    this.#about = about;
    // Long enough for a new leader.
    this.#patience = Math.max(3000, 3 * electionTimeout);
    this.settings = {
      id: account.id,
      peers: this.#peers,
      capabilities: AS_ETCD,
      heartbeatInterval,
      electionTimeout: [electionTimeout, 2 * electionTimeout],
    };
    process.onEnd = (wasKilled) => this.#ended(wasKilled);
    process.onLine = (line) => {
      if (line.includes(STEPS_DOWN)) shared.witness.stepsDown(account);
    };
  }

  meet(id: NodeId, url: URL): void {
    this.#peers.set(id, url);
  }

  get boot(): string {
    return this.account.boot;
  }

  get past(): Past {
    return this.account.past;
  }

  get server(): Server {
    return this.account.server;
  }

  get faults(): Served['faults'] {
    return this.account.faults;
  }

  get isRunning(): boolean {
    return this.#process.isRunning;
  }

  get client(): string {
    return this.#about.client;
  }

  get about(): object {
    return {
      capabilities: AS_ETCD,
      disk: this.boot,
      etcd: { ...this.#about, member: this.#shared.memberOf(this.account.id) },
    };
  }

  snapshot(): Observation {
    return this.account.snapshot();
  }

  newExchange(): string {
    return `${this.account.id}-${this.boot}-c${++this.#named}`;
  }

  start(): void {
    this.#startsAgain = this.#process.isEnding;
    if (this.#process.isRunning) return;
    this.#process.start();
    this.account.start();
  }

  async end(): Promise<void> {
    await this.#stop();
    this.account.disk.close();
  }

  fault(fault: Fault, peer: NodeId | null): void {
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
    if (this.faults.down || this.faults.paused === (fault === 'pause')) return;
    this.#process[fault]();
    this.account.note({ kind: 'fault', fault, peer: null }, { paused: fault === 'pause' });
  }

  #cut(fault: 'cut' | 'heal', peer: NodeId | null): void {
    const { account } = this;
    const peers = peer === null ? [...this.#peers.keys()] : [peer];
    const others = account.faults.cut.filter((one) => !peers.includes(one));
    const cut = fault === 'cut' ? [...others, ...peers] : others;
    account.note({ kind: 'fault', fault, peer }, { cut });
    this.#shared.links.heal();
  }

  #ended(wasKilled: boolean): void {
    this.#shared.witness.ends(this.account, wasKilled);
    if (this.#startsAgain) this.start();
  }

  /** Forwards an admin request to the leader. */
  async order(_: NodeId, order: Order): Promise<Said> {
    const { members, memberOf } = this.#shared;
    const leader = members.find(({ account }) => account.id === this.account.node.leaderId) ?? this;
    const call = callForOrder(order, leader.account.node, memberOf);
    if (call === null) return { status: 409, body: { error: words.noSuchOrder } };
    const reply = await ask(leader.client, call, this.#patience);
    const { code, message: error = '' } = reply ?? {};
    if (reply === null || /timed out|stopped/.test(error)) return TIMED_OUT;
    if (code !== undefined) return { status: 409, body: { error } };
    const { commitIndex: index, currentTerm: term } = leader.account.node;
    return { status: 200, body: { index, term, result: null } };
  }

  /** Passes a client's command on to etcd. */
  async command(
    from: NodeId,
    text: string,
    exchange: string,
    { read }: Wishes = {},
  ): Promise<Said> {
    const { account } = this;
    const parsed = parseCommand(text);
    const call = parsed.ok ? callFor(parsed.command, read === 'local') : null;
    if (!parsed.ok || call === null) return { status: 400, body: { error: words.noSuchCommand } };
    if (this.faults.down === true) return UNREACHABLE;
    account.note({
      kind: 'command',
      exchange,
      from,
      command: text,
      ...(read === 'local' && { read }),
    });
    const replied = read === 'local' ? [] : this.#shared.members.map((one) => one.#replied);
    const before = Math.max(account.node.commitIndex, ...replied);
    const asked = now();
    const reply = await ask(this.client, call, this.#patience);
    let said = now() - asked > this.#patience / 2 && reply === null ? TIMED_OUT : UNKNOWN;
    if (reply !== null && reply.code === undefined) {
      const index = await this.#indexOf(parsed.command, before);
      const term = termAt(account.disk.log, index);
      said = { status: 200, body: { index, term, result: resultOf(parsed.command, reply) } };
      this.#replied = Math.max(this.#replied, index);
    }
    if (!account.faults.down)
      account.note({ kind: 'deadline' }).answers.push({ exchange, ...said });
    return said;
  }

  /**
   * etcd does not return the index of a command, so this looks for its entry after those committed before. A read has
   * no entry, and gets the latest index. Waits until the member's messages show that it has applied the entry.
   */
  async #indexOf(command: Command, before: number): Promise<number> {
    const text = formatCommand(command);
    const end = now() + this.#patience;
    for (;;) {
      const { node, disk } = this.account;
      const found = disk.log.slice(before + 1).findIndex((one) => one.command === text);
      const index = found === -1 ? Math.max(before, node.commitIndex) : before + 1 + found;
      const isShown = index <= node.commitIndex && (found !== -1 || command.do === 'GET');
      if (isShown || now() > end) return Math.min(index, disk.log.length);
      // oxlint-disable-next-line no-await-in-loop
      await delay(2);
    }
  }
}

/** A leader that hears from no majority steps down (D§6.2). Only its log output shows this. */
const STEPS_DOWN = 'stepped down to follower since quorum is not active';

type Answer = Omit<Answered, 'exchange' | 'arrives'>;

const TIMED_OUT: Answer = { status: 503, body: { error: 'timed-out' } };
const UNKNOWN: Answer = { status: 503, body: { error: 'outcome-unknown' } };
const UNREACHABLE: Answer = { status: 503, body: { error: 'unreachable' } };
