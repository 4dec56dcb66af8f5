import { randomBytes, randomInt } from 'node:crypto';
import { withCapabilities } from '../../core/raft/capabilities.js';
import type { At, RaftRequest } from '../../core/raft/messages.js';
import { configurationOf, nextDeadline, type NodeId } from '../../core/raft/node.js';
import { figure2, memoryOnly, type Rules } from '../../core/raft/rules.js';
import type {
  Answered,
  Observation,
  Observed,
  Order,
  Wishes,
} from '../../core/server/event-stream.js';
import { isSnapshotDue, serve } from '../../core/server/serve.js';
import { hangUp, start } from '../../core/server/server.js';
import type { Forward, Server, ServerInput } from '../../core/server/server.js';
import { Clients, failedAt, PATIENCE, TIMED_OUT, type Said } from './clients.js';
import { Alarm, now } from './clock.js';
import type { DataFolder } from './data-folder.js';
import { Gate, type Fault } from './fault-gate.js';
import { objectionTo, planFor } from './admin-requests.js';
import { Outbox, type Letter } from './outbox.js';
import { Past } from './event-buffer.js';
import { Peers } from './peers.js';
import { readClientReply, readOrderReply } from './schemas.js';
import type { Served } from './served.js';
import { serverOf, type Settings } from './settings.js';
import { observationOf, stateOf, type Faults, type Taken } from './event-encoding.js';

export type { Fault };

/** The services that a driver needs from its process. */
export interface Host {
  /** Null if everything stays in memory. */
  readonly disk: Pick<DataFolder, 'name' | 'saved' | 'save'> | null;
  /** The URL at which peers reach the node; missing if it listens on several addresses. */
  readonly address?: string | undefined;
  readonly warn: (sentence: string) => void;
  /** Called if the disk has failed. The driver has stopped by then. */
  readonly fail: (error: unknown) => void;
}

/**
 * Drives a server with a real clock, real randomness and real HTTP. Steps run immediately. Their output is flushed
 * at the end of the event loop's iteration, after the state has been saved. Commands that arrive together thus share
 * one sync and one RPC to each peer, and RPCs are sent before the responses to waiting clients.
 */
export class Driver implements Served {
  readonly boot = randomBytes(3).toString('hex');
  readonly past = new Past();
  readonly settings: Settings;
  readonly about: object;
  #server: Server;
  #turn: Taken[] = [];
  #exchanges = 0;
  #stopped = false;
  readonly #host: Host;
  readonly #rules: Rules;
  readonly #gate = new Gate();
  readonly #peers: Peers;
  readonly #outboxes = new Map<NodeId, Outbox>();
  readonly #clients = new Clients();
  readonly #alarm = new Alarm(() => this.#passDeadline());

  constructor(settings: Settings, host: Host) {
    const { capabilities, snapshotAfter } = settings;
    this.about = { capabilities, disk: host.disk?.name ?? null, snapshotAfter };
    this.#host = host;
    this.#rules = withCapabilities(host.disk === null ? memoryOnly : figure2, capabilities);
    this.#peers = new Peers(settings, this.#gate, host.warn);
    this.settings = { ...settings, peers: this.#peers.addresses };
    const empty = serverOf(settings);
    const at = this.#at();
    this.#server = start(host.disk?.saved ?? empty, at, this.#rules);
    this.#peers.learn(this.#server.node.log.configured);
    this.#note(this.#opening('start'), empty, at.now);
    this.#alarm.set(nextDeadline(this.#server.node));
  }

  get server(): Server {
    return this.#server;
  }

  get faults(): Faults {
    return this.#gate.faults;
  }

  snapshot(): Observation {
    this.#endTurn();
    return {
      seq: this.past.last,
      boot: this.boot,
      node: this.settings.id,
      at: now(),
      input: this.#opening('snapshot'),
      sends: [],
      answers: [],
      facts: [],
      state: stateOf(this.#server, 1, this.faults),
    };
  }

  /** Resolves with null if the peer is cut off and must not get a reply. */
  async request(from: NodeId, request: RaftRequest, exchange: string): Promise<Said | null> {
    if (!(await this.#gate.admits(from))) return null;
    const observed = { kind: 'request', exchange, from, ...request } as const;
    const { reply } = this.#take({ kind: 'request', ...request }, observed);
    return reply && this.#clients.hold({ status: 200, body: reply });
  }

  /**
   * Handles a command from a client (`from` is `client`) or from a peer that forwards one. Resolves when its result is
   * known or the client times out.
   */
  async command(
    from: NodeId,
    command: string,
    exchange: string,
    wishes: Wishes = {},
  ): Promise<Said | null> {
    if (!(await this.#gate.admits(from))) return null;
    const objection = objectionTo(wishes, this.#rules);
    if (objection !== null) return objection;
    const said = await new Promise<Said>((tell) => {
      const call = this.#clients.wait(exchange, tell, (late) => void this.#giveUp(late));
      const asked = { kind: 'command', command, ...wishes } as const;
      const input = { ...asked, call, forwarded: from !== 'client' };
      const { forward, taken } = this.#take(input, { ...asked, exchange, from });
      if (forward !== null) void this.#forward(forward, taken);
    });
    return this.#gate.isCut(from) ? null : said;
  }

  /** A follower forwards an admin request like a command. Resolves when its outcome is known. */
  async order(from: NodeId, order: Order): Promise<Said | null> {
    if (!(await this.#gate.admits(from))) return null;
    const { node } = this.#server;
    const addressOf = (id: NodeId) =>
      configurationOf(node).addresses?.[id] ??
      (id === node.id ? this.#host.address : this.#peers.addresses.get(id)?.origin);
    const plan = planFor(order, {
      node,
      rules: this.#rules,
      isForwarded: from !== 'client',
      addressOf,
    });
    if ('status' in plan) return plan;
    if ('input' in plan) {
      this.#take(plan.input, plan.input);
      return this.#clients.watch(() => plan.outcome(this.#server.node));
    }
    const reply = readOrderReply(await this.#peers.call(this.newExchange(), plan, PATIENCE));
    return 'failure' in reply ? failedAt(plan.to, reply) : reply;
  }

  /** Without a peer, the fault applies to all peers. */
  fault(fault: Fault, peer: NodeId | null): void {
    this.#gate.apply(fault, peer === null ? [...this.settings.peers.keys()] : [peer]);
    this.#note({ kind: 'fault', fault, peer });
    this.#alarm.set(nextDeadline(this.#server.node));
  }

  stop(): void {
    this.#endTurn();
    this.#stopped = true;
    this.#alarm.set(Infinity);
  }

  newExchange(): string {
    return `${this.settings.id}-${this.boot}-${++this.#exchanges}`;
  }

  // Steps

  #opening(kind: 'start' | 'snapshot'): Observed {
    const { capabilities } = this.settings;
    return { kind, ...(capabilities.length > 0 && { capabilities }) };
  }

  #at(): At {
    const { heartbeatInterval, electionTimeout: electionTimeouts } = this.settings;
    const [least, most] = electionTimeouts;
    const electionTimeout = randomInt(least, most + 1);
    return { now: now(), electionTimeout, electionTimeouts, heartbeatInterval };
  }

  #take(input: ServerInput, observed: Observed) {
    const before = this.#server;
    const at = this.#at();
    const served = serve(before, input, at, this.#rules);
    this.#server = served.server;
    this.#peers.learn(served.server.node.log.configured);
    const taken = this.#note(observed, before, at.now, served.facts);
    for (const { call, status, body } of served.answers) {
      this.#answer(call, { status, body }, taken);
    }
    if (served.reply !== null && observed.kind === 'request') {
      taken.answers.push({ exchange: observed.exchange, status: 200, body: served.reply });
    }
    for (const send of served.sends) {
      const outbox = this.#outboxes.get(send.to) ?? new Outbox();
      this.#outboxes.set(send.to, outbox);
      outbox.put({ send, taken });
    }
    this.#alarm.set(nextDeadline(this.#server.node));
    return { reply: served.reply, forward: served.forward, taken };
  }

  #passDeadline(): void {
    // A paused process handles its expired timers when it resumes.
    if (!this.faults.paused && !this.#stopped)
      this.#take({ kind: 'deadline' }, { kind: 'deadline' });
  }

  /** Readers get the event at the next flush, when it is known which of `sends` were sent. */
  #note(input: Observed, before = this.#server, at = now(), facts: Taken['facts'] = []): Taken {
    const [after, faults] = [this.#server, this.faults];
    const taken = { at, input, sends: [], answers: [], facts, before: before.node, after, faults };
    if (this.#turn.push(taken) === 1) setImmediate(() => this.#endTurn());
    return taken;
  }

  #endTurn(): void {
    if (isSnapshotDue(this.#server, this.settings.snapshotAfter)) {
      this.#take({ kind: 'compact' }, { kind: 'compact' });
    }
    const turn = this.#turn;
    this.#turn = [];
    if (turn.length === 0 || this.#stopped) return;
    try {
      this.#host.disk?.save(this.#server);
    } catch (error) {
      // After a failed sync, the disk's contents are unknown, so trying again would be unsafe.
      this.stop();
      this.#host.fail(error);
      return;
    }
    for (const outbox of this.#outboxes.values()) {
      for (const letter of outbox.take()) void this.#send(letter, outbox, turn);
    }
    this.#clients.tell();
    const first = this.past.last + 1;
    this.past.add(turn.map((taken, i) => observationOf(taken, this.boot, first + i)));
  }

  #answer(call: number, answer: Omit<Answered, 'exchange'>, taken: Taken): void {
    const answered = this.#clients.answer(call, answer);
    if (answered !== null) taken.answers.push(answered);
  }

  async #giveUp(call: number): Promise<void> {
    await this.#gate.resumed;
    const before = this.#server;
    this.#server = hangUp(before, call);
    const taken = this.#note({ kind: 'deadline' }, before);
    this.#answer(call, TIMED_OUT, taken);
  }

  // Calls to peers

  /** The RPC is reported with the step that caused it. If that was in an earlier flush, it goes with the latest step. */
  async #send(letter: Letter, outbox: Outbox, turn: readonly Taken[]): Promise<void> {
    const { send, taken } = letter;
    const exchange = this.newExchange();
    (turn.includes(taken) ? taken : turn.at(-1))?.sends.push({ exchange, ...send });
    const from = send.to;
    const outcome = await this.#peers.send(exchange, send, taken.at);
    outbox.closed(letter);
    if ('failure' in outcome) {
      this.#note({ kind: 'failure', exchange, from, failure: outcome.failure });
    } else {
      const { body } = outcome;
      this.#take(outcome, { kind: 'reply', exchange, from, status: 200, body });
    }
  }

  async #forward({ call, to, ...body }: Forward, taken: Taken): Promise<void> {
    const exchange = this.newExchange();
    const send = { to, path: '/request', body } as const;
    taken.sends.push({ exchange, ...send });
    const outcome = readClientReply(await this.#peers.call(exchange, send, PATIENCE));
    if ('failure' in outcome) {
      const { failure } = outcome;
      const noted = this.#note({ kind: 'failure', exchange, from: to, failure });
      this.#answer(call, failedAt(to, outcome), noted);
    } else {
      const noted = this.#note({ kind: 'reply', exchange, from: to, ...outcome });
      this.#answer(call, outcome, noted);
    }
  }
}
