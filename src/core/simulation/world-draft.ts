import type { StepClockAndTimeouts, OutgoingRequest } from '../raft/messages.js';
import type { NodeId } from '../raft/node.js';
import {
  crashServer,
  findDiskLosses,
  dropNewestEntries,
  type ForwardedCommand,
  type RaftServer,
  type ServerInput,
  type ServerStepResult,
} from '../server/raft-server.js';
import { findPanicCause } from '../server/panic-cause.js';
import { stepServer } from '../server/step-server.js';
import type { CommandSource } from './command.js';
import {
  CLIENT_SENDER_ID,
  exchangeDueAt,
  isAwaitingReceiver,
  type ClientExchange,
  type Exchange,
  type ExchangeFailure,
  type MessageLossReason,
  type ExchangeReply,
} from './exchange.js';
import type { CommandRefusalReason, Fact, MessageRef } from './facts.js';
import { seededRandom, RandomPurpose, scaleToIntegerRange } from './random.js';
import { markEarlierRequests } from './send-order.js';
import { stepClockAndTimeoutsFor } from './step-time.js';
import {
  hasManualTimer,
  latencyOf,
  linkName,
  rulesOf,
  type WorldEvent,
  type World,
} from './world.js';

/** The parts of a world that only commands change. */
type CommandWorldChanges = Partial<
  Pick<World, 'edits' | 'settings' | 'cuts' | 'oddities' | 'stream' | 'weather'>
>;

/**
 * The next world under construction. It exists for one event and copies the parts that change, so worlds are immutable.
 */
export class WorldDraft {
  readonly now: number;
  /** The source of this event's command, if it has one. */
  readonly by: CommandSource;
  servers: readonly RaftServer[];
  exchanges: readonly Exchange[];
  facts: readonly Fact[] = [];
  readonly #base: World;
  #nextExchangeId: number;
  #changes: CommandWorldChanges | null = null;

  constructor(base: World, now: number, by: CommandSource = 'you') {
    this.#base = base;
    this.now = now;
    this.by = by;
    this.servers = base.servers;
    this.exchanges = base.exchanges;
    this.#nextExchangeId = base.nextExchangeId;
  }

  toWorld(event: WorldEvent): World {
    const base = this.#base;
    const changes = this.#changes;
    return {
      seed: base.seed,
      preset: base.preset,
      capabilities: base.capabilities,
      edits: changes?.edits ?? base.edits,
      uneditedReplay: base.uneditedReplay,
      ignoresSendOrder: base.ignoresSendOrder,
      settings: changes?.settings ?? base.settings,
      time: this.now,
      events: base.events + 1,
      servers: this.servers,
      exchanges: this.exchanges,
      nextExchangeId: this.#nextExchangeId,
      cuts: changes?.cuts ?? base.cuts,
      oddities: changes?.oddities ?? base.oddities,
      stream: changes?.stream === undefined ? base.stream : changes.stream,
      weather: changes?.weather === undefined ? base.weather : changes.weather,
      agenda: base.agenda,
      event,
    };
  }

  /** See `Origin.ignoresSendOrder`. */
  get usesSendOrder(): boolean {
    return this.#base.ignoresSendOrder !== true;
  }

  emit(fact: Fact): void {
    this.facts = this.facts.concat(fact);
  }

  /** Records changes to the world's settings, which take effect after this event. */
  change(changes: CommandWorldChanges): void {
    this.#changes = { ...this.#changes, ...changes };
  }

  /** Reports why a command cannot be carried out. */
  refuse(reason: CommandRefusalReason, node: NodeId | null = null): void {
    this.emit({ kind: 'command-refused', reason, node });
  }

  indexOf(id: NodeId): number {
    return this.servers.findIndex((server) => server.id === id);
  }

  // Processes

  setServer(index: number, server: RaftServer): void {
    if (server !== this.servers[index]) this.servers = this.servers.with(index, server);
  }

  /** True while a server still has the election timer that `set-timer` gave it. */
  hasManualTimer(index: number): boolean {
    return hasManualTimer(this.#base, (this.servers[index] as RaftServer).node);
  }

  /** The clock and random values for a server, by its index. */
  stepTime(index: number): StepClockAndTimeouts {
    const { seed, settings, oddities } = this.#base;
    const { id } = this.servers[index] as RaftServer;
    return stepClockAndTimeoutsFor(seed, settings, index, this.now, oddities.clocks[id]);
  }

  /** Passes an input to a server, then sends its messages and replies. */
  stepServer(index: number, input: ServerInput): ServerStepResult | null {
    const server = this.servers[index] as RaftServer;
    let result: ServerStepResult;
    try {
      result = stepServer(server, input, this.stepTime(index), rulesOf(this.#base, server.id));
    } catch (error) {
      this.#panic(index, input, error);
      return null;
    }
    this.setServer(index, result.server);
    this.facts = this.facts.concat(result.facts);
    this.exchanges = markEarlierRequests(this.exchanges, server.node, result.server.node, this.now);
    for (const send of result.sends) this.#send(server.id, send, null);
    for (const { call, status, body } of result.answers) {
      this.replyToCall(call, { status, body, failure: null });
    }
    if (result.forward !== null) this.#forward(server.id, result.forward);
    return result;
  }

  /** Crashes the process by command; its newest `entries` are lost. */
  kill(index: number, entries: number): void {
    const server = this.servers[index] as RaftServer;
    const { id } = server;
    const stopped = dropNewestEntries(crashServer(server, rulesOf(this.#base, id)), entries);
    const loses = findDiskLosses(server.node, stopped.node);
    const { currentTerm: term, log } = stopped.node;
    this.emit({
      kind: 'killed',
      by: this.by,
      node: id,
      loses,
      term,
      entries: log.length,
      ...(log.start > 0 && { snapshot: log.start }),
    });
    this.stopServer(index, stopped);
  }

  /** Crashes a process whose step threw an error. */
  #panic(index: number, input: ServerInput, error: unknown): void {
    const server = this.servers[index] as RaftServer;
    const { id } = server;
    const rules = rulesOf(this.#base, id);
    const message = error instanceof Error ? error.message : String(error);
    const cause = findPanicCause(error, server.node, input, this.stepTime(index), rules);
    this.emit({ kind: 'panicked', node: id, message, ...(cause && { cause }) });
    this.stopServer(index, crashServer(server, rules, message));
  }

  /** Ends a process and its connections. */
  stopServer(index: number, stopped: RaftServer): void {
    const { id } = stopped;
    this.setServer(index, stopped);
    for (const exchange of this.exchanges) {
      if (exchange.from === id) this.#abandonCall(exchange);
      else if (exchange.to === id && isAwaitingReceiver(exchange)) {
        this.replyWith(exchange, failedExchangeOutcome('connection-reset'));
      }
    }
  }

  // Messages

  #send(
    from: NodeId,
    { to, path, body }: OutgoingRequest | ForwardedRequest,
    onBehalfOf: number | null,
  ): void {
    this.addExchange({
      id: this.newExchangeId(),
      from,
      to,
      path,
      request: body,
      sentAt: this.now,
      sentInEvent: this.#base.events + 1,
      arrivesAt: this.now + this.#latency(from, to),
      reply: null,
      phase: 'request',
      lost: this.#lossOn(from, to),
      held: false,
      abandoned: false,
      onBehalfOf,
    } as Exchange);
  }

  #forward(node: NodeId, { call, to, ...request }: ForwardedCommand): void {
    this.emit({ kind: 'client-forwarded', call, node, leader: to, command: request.command });
    this.#send(node, { to, path: '/request', body: request }, call);
  }

  /** Sends a reply or a failure to the caller of an exchange. */
  replyWith(exchange: Exchange, answer: ExchangeOutcome): void {
    this.removeExchange(exchange);
    if (exchange.abandoned) return;
    if (exchange.from === CLIENT_SENDER_ID) return this.#replyToClient(exchange, answer);
    const { id, from, to, path, request, sentAt, skippedMs, arrivesAt, onBehalfOf } = exchange;
    const { status, body, failure } = answer;
    const replyArrivesAt = this.now + this.#latency(to, from);
    this.addExchange({
      id,
      from,
      to,
      path,
      request,
      sentAt,
      sentInEvent: this.#base.events + 1,
      arrivesAt,
      reply: { status, body, failure, sentAt: this.now, arrivesAt: replyArrivesAt },
      phase: 'reply',
      lost: this.#lossOn(to, from),
      held: false,
      abandoned: false,
      onBehalfOf,
      ...(skippedMs !== undefined && { skippedMs }),
      ...(exchange.precedesAttempt && { precedesAttempt: true }),
    } as Exchange);
  }

  /** Replies to a client's call by its number; ignores calls that nobody waits for. */
  replyToCall(call: number, answer: ExchangeOutcome): void {
    const exchange = this.exchanges.find(({ id }) => id === call);
    if (exchange !== undefined) this.replyWith(exchange, answer);
  }

  /** Replies at once, because there is no network between a client and its node. */
  #replyToClient(exchange: Exchange, answer: ExchangeOutcome): void {
    if (exchange.path !== '/request') return;
    this.emit({
      kind: 'client-answered',
      call: exchange.id,
      node: exchange.to,
      command: exchange.request.command,
      answer: answer.failure === null ? answer.body : { failure: answer.failure },
    } as Fact);
  }

  /** Marks the caller as gone. Messages in flight still arrive, but nobody reads the reply. */
  #abandonCall(exchange: Exchange): void {
    if (exchange.phase === 'request')
      this.replaceExchange(exchange, { ...exchange, abandoned: true });
    else this.removeExchange(exchange);
  }

  newExchangeId(): number {
    return this.#nextExchangeId++;
  }

  /** Inserts an exchange by its due time; at equal times, the older one comes first. */
  addExchange(exchange: Exchange): void {
    const due = exchangeDueAt(exchange);
    const position = this.exchanges.findLastIndex((other) => exchangeDueAt(other) <= due) + 1;
    this.exchanges = this.exchanges.toSpliced(position, 0, exchange);
  }

  removeExchange(exchange: Exchange): void {
    const position = this.exchanges.indexOf(exchange);
    if (position >= 0) this.exchanges = this.exchanges.toSpliced(position, 1);
  }

  replaceExchange(exchange: Exchange, replacement: Exchange): void {
    this.removeExchange(exchange);
    this.addExchange(replacement);
  }

  #latency(from: NodeId, to: NodeId): number {
    const latency = latencyOf(this.#base, from, to);
    return scaleToIntegerRange(latency, this.#randomOnLink(RandomPurpose.latency, from, to));
  }

  #lossOn(from: NodeId, to: NodeId): MessageLossReason | null {
    const { settings, cuts, oddities } = this.#base;
    const link = linkName(from, to);
    if (cuts.includes(link)) return 'cut';
    const loss = oddities.links[link]?.loss ?? settings.loss;
    return loss > 0 && this.#randomOnLink(RandomPurpose.loss, from, to) < loss ? 'chance' : null;
  }

  #randomOnLink(purpose: RandomPurpose, from: NodeId, to: NodeId): number {
    return seededRandom(this.#base.seed, purpose, this.indexOf(from), this.indexOf(to), this.now);
  }
}

/** A client's command, forwarded to the leader. */
type ForwardedRequest = Pick<ClientExchange, 'to' | 'path'> & {
  readonly body: ClientExchange['request'];
};

/** The result that a caller sees. */
export type ExchangeOutcome = Pick<ExchangeReply<unknown>, 'status' | 'body' | 'failure'>;

export function failedExchangeOutcome(failure: ExchangeFailure): ExchangeOutcome {
  return { status: null, body: null, failure };
}

/** Refers to the exchange's current message: its request or its reply. */
export function toMessageRef(exchange: Exchange): MessageRef {
  const { id, from, to, path, phase } = exchange;
  return { exchange: id, from, to, path, leg: phase === 'reply' ? 'reply' : 'request' };
}
