import type { At, Send } from '../raft/messages.js';
import type { NodeId } from '../raft/node.js';
import type { Forward, Server, ServerInput, Served } from '../server/server.js';
import { serve } from '../server/serve.js';
import { crash, lostSince, withoutNewest } from '../server/server.js';
import type { Actor } from './command.js';
import {
  CLIENT,
  draftOf,
  dueAt,
  isWithReceiver,
  type ClientExchange,
  type Exchange,
  type Failure,
  type Loss,
  type Reply,
} from './exchange.js';
import type { Fact, MessageRef } from './facts.js';
import { draw, Purpose, within } from './random.js';
import { timing, UsualTiming } from './timing.js';
import {
  linkName,
  nothingOdd,
  rulesOf,
  type Event,
  type LinkQuality,
  type World,
} from './world.js';

/** The parts of a world that only commands change. */
export type Changes = Partial<
  Pick<World, 'edits' | 'settings' | 'cuts' | 'oddities' | 'stream' | 'weather'>
>;

const NO_FACTS: readonly Fact[] = [];

const DIGIT_ONE = '1'.charCodeAt(0);

/**
 * The next world under construction. It exists for one event and copies the parts that change, so worlds are immutable.
 */
export class Draft {
  // Declared for the reason given at `Turn`.
  declare facts: readonly Fact[];
  declare servers: readonly Server[];
  declare readonly exchanges: Exchange[];
  declare readonly now: number;
  /** The source of this event's command, if it has one. */
  declare readonly by: Actor;
  declare private readonly base: World;
  declare private nextExchangeId: number;

  constructor(base: World, now: number, by: Actor = 'you') {
    this.base = base;
    this.now = now;
    this.by = by;
    this.servers = base.servers;
    this.facts = NO_FACTS;
    this.exchanges = base.exchanges.slice();
    this.nextExchangeId = base.nextExchangeId;
  }

  /** `changes` are the parts that only commands change. */
  world(event: Event, changes?: Changes): World {
    const base = this.base;
    return {
      seed: base.seed,
      preset: base.preset,
      capabilities: base.capabilities,
      edits: changes?.edits ?? base.edits,
      settings: changes?.settings ?? base.settings,
      time: this.now,
      events: base.events + 1,
      servers: this.servers,
      exchanges: this.exchanges,
      nextExchangeId: this.nextExchangeId,
      cuts: changes?.cuts ?? base.cuts,
      oddities: changes?.oddities ?? base.oddities,
      stream: changes?.stream === undefined ? base.stream : changes.stream,
      weather: changes?.weather === undefined ? base.weather : changes.weather,
      agenda: base.agenda,
      event,
    };
  }

  tell(fact: Fact): void {
    this.facts = this.facts.length === 0 ? [fact] : [...this.facts, fact];
  }

  private tellAll(facts: readonly Fact[]): void {
    this.facts = this.facts.length === 0 ? facts : [...this.facts, ...facts];
  }

  indexOf(id: NodeId): number {
    // The digit of a name such as S3 usually gives its position, which saves a search for every message.
    const usual = id.charCodeAt(1) - DIGIT_ONE;
    if (this.servers[usual]?.id === id) return usual;
    let index = this.servers.length - 1;
    while (index >= 0 && (this.servers[index] as Server).id !== id) index--;
    return index;
  }

  // Processes

  setServer(index: number, server: Server): void {
    if (server === this.servers[index]) return;
    const servers = this.servers.slice();
    servers[index] = server;
    this.servers = servers;
  }

  /** The clock and random values for a server, by its index. */
  timing(index: number): At {
    const { seed, settings, oddities } = this.base;
    const rate =
      oddities === nothingOdd ? undefined : oddities.clocks[(this.servers[index] as Server).id];
    return rate === undefined
      ? new UsualTiming(seed, settings, index, this.now)
      : timing(seed, settings, index, this.now, rate);
  }

  /** Passes an input to a server, then sends its messages and replies. */
  serve(index: number, input: ServerInput): Served | null {
    const server = this.servers[index] as Server;
    let served: Served;
    try {
      served = serve(server, input, this.timing(index), rulesOf(this.base, server.id));
    } catch (error) {
      this.panic(index, error instanceof Error ? error.message : String(error));
      return null;
    }
    this.setServer(index, served.server);
    this.tellAll(served.facts);
    const { sends, answers, forward } = served;
    if (sends.length + answers.length > 0 || forward !== null) this.sendAll(index, served);
    return served;
  }

  private sendAll(index: number, served: Served): void {
    for (const send of served.sends) this.send(index, send, null);
    for (const { call, status, body } of served.answers) {
      this.answer(call, { status, body, failure: null });
    }
    if (served.forward !== null) this.forward(index, served.forward);
  }

  /** Crashes the process by command; its newest `entries` are lost. */
  kill(index: number, entries: number): void {
    const server = this.servers[index] as Server;
    const { id } = server;
    const stopped = withoutNewest(crash(server, rulesOf(this.base, id)), entries);
    const loses = lostSince(server.node, stopped.node);
    const { currentTerm: term, log } = stopped.node;
    this.tell({
      kind: 'killed',
      by: this.by,
      node: id,
      loses,
      term,
      entries: log.length,
      ...(log.start > 0 && { snapshot: log.start }),
    });
    this.end(index, stopped);
  }

  /** Crashes the process through an error in its own code. */
  private panic(index: number, message: string): void {
    const server = this.servers[index] as Server;
    const { id } = server;
    this.tell({ kind: 'panicked', node: id, message });
    this.end(index, crash(server, rulesOf(this.base, id), message));
  }

  /** Ends a process and its connections. */
  end(index: number, stopped: Server): void {
    const { id } = stopped;
    this.setServer(index, stopped);
    for (const exchange of this.exchanges.slice()) {
      if (exchange.from === id) this.hangUp(exchange);
      else if (exchange.to === id && isWithReceiver(exchange)) {
        this.replyWith(exchange, failed('connection-reset'));
      }
    }
  }

  // Messages

  private send(
    index: number,
    { to, path, body }: Send | PassedOn,
    onBehalfOf: number | null,
  ): void {
    const from = (this.servers[index] as Server).id;
    const toIndex = this.indexOf(to);
    this.put({
      id: this.newExchangeId(),
      from,
      to,
      path,
      request: body,
      sentAt: this.now,
      arrivesAt: this.now + this.latency(index, toIndex),
      reply: null,
      phase: 'request',
      lost: this.lossOn(index, toIndex),
      held: false,
      abandoned: false,
      onBehalfOf,
    } as Exchange);
  }

  private forward(index: number, { call, to, ...request }: Forward): void {
    const node = (this.servers[index] as Server).id;
    this.tell({ kind: 'client-forwarded', call, node, leader: to, command: request.command });
    this.send(index, { to, path: '/request', body: request }, call);
  }

  /** Sends a reply or a failure to the caller of an exchange that was taken out of the list. */
  replyWith(exchange: Exchange, answer: Answered): void {
    this.take(exchange);
    if (exchange.abandoned) return;
    if (exchange.from === CLIENT) {
      this.tellClient(exchange, answer);
      return;
    }
    const from = this.indexOf(exchange.to);
    const to = this.indexOf(exchange.from);
    const reply = {
      status: answer.status,
      body: answer.body,
      failure: answer.failure,
      sentAt: this.now,
      arrivesAt: this.now + this.latency(from, to),
    };
    const replied = draftOf(exchange);
    replied.reply = reply as Exchange['reply'];
    replied.phase = 'reply';
    replied.lost = this.lossOn(from, to);
    replied.held = false;
    this.put(replied as Exchange);
  }

  /** Answers a client's call by its number; ignores calls that nobody waits for. */
  answer(call: number, answer: Answered): void {
    const exchange = this.exchanges.find(({ id }) => id === call);
    if (exchange !== undefined) this.replyWith(exchange, answer);
  }

  /** Answers a client at once, since no network lies between it and its node. */
  private tellClient(exchange: Exchange, answer: Answered): void {
    if (exchange.path !== '/request') return;
    this.tell({
      kind: 'client-answered',
      call: exchange.id,
      node: exchange.to,
      command: exchange.request.command,
      answer: answer.failure === null ? answer.body : { failure: answer.failure },
    } as Fact);
  }

  /** Marks the caller as gone. Messages in flight still arrive, but nobody reads the reply. */
  private hangUp(exchange: Exchange): void {
    if (exchange.phase === 'request') this.replace(exchange, { ...exchange, abandoned: true });
    else this.take(exchange);
  }

  newExchangeId(): number {
    return this.nextExchangeId++;
  }

  /** Inserts an exchange by its due time; at equal times, the older one comes first. */
  put(exchange: Exchange): void {
    const due = dueAt(exchange);
    const { exchanges } = this;
    let at = exchanges.push(exchange) - 1;
    for (; at > 0; at--) {
      const before = exchanges[at - 1] as Exchange;
      if (dueAt(before) <= due) break;
      exchanges[at] = before;
    }
    exchanges[at] = exchange;
  }

  /** Removes an exchange, which is usually the first. */
  take(exchange: Exchange): void {
    const { exchanges } = this;
    const at = exchanges.indexOf(exchange);
    if (at < 0) return;
    for (let i = at + 1; i < exchanges.length; i++) exchanges[i - 1] = exchanges[i] as Exchange;
    exchanges.pop();
  }

  replace(exchange: Exchange, by: Exchange): void {
    this.take(exchange);
    this.put(by);
  }

  private latency(from: number, to: number): number {
    const { seed, settings } = this.base;
    const latency = this.quality(from, to)?.latency ?? settings.latency;
    return within(latency, draw(seed, Purpose.latency, from, to, this.now));
  }

  private lossOn(from: number, to: number): Loss | null {
    const { seed, settings, cuts } = this.base;
    if (cuts.length > 0 && cuts.includes(this.link(from, to))) return 'cut';
    const loss = this.quality(from, to)?.loss ?? settings.loss;
    return loss > 0 && draw(seed, Purpose.loss, from, to, this.now) < loss ? 'chance' : null;
  }

  private quality(from: number, to: number): LinkQuality | undefined {
    const { oddities } = this.base;
    return oddities === nothingOdd ? undefined : oddities.links[this.link(from, to)];
  }

  private link(from: number, to: number): string {
    return linkName((this.servers[from] as Server).id, (this.servers[to] as Server).id);
  }
}

/** A client's command, forwarded to the leader. */
type PassedOn = Pick<ClientExchange, 'to' | 'path'> & { readonly body: ClientExchange['request'] };

/** The result that a caller sees. */
export type Answered = Pick<Reply<unknown>, 'status' | 'body' | 'failure'>;

export function failed(failure: Failure): Answered {
  return { status: null, body: null, failure };
}

/** The current message of an exchange, by name. */
export function messageRef(exchange: Exchange): MessageRef {
  const { id, from, to, path, phase } = exchange;
  return { exchange: id, from, to, path, leg: phase === 'reply' ? 'reply' : 'request' };
}
