import type { LiveEvent } from '../../src/external/live/event-queue.js';
import type { RaftFact } from '../../src/core/raft/facts.js';
import type { NodeId } from '../../src/core/raft/node.js';
import type {
  NodeStepEventReply,
  NodeStepEvent,
  NodeStepEventInput,
  NodeStepEventRequest,
} from '../../src/core/server/node-step-event.js';
import type { RaftServer } from '../../src/core/server/raft-server.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand } from '../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { CLIENT_SENDER_ID, type Exchange } from '../../src/core/simulation/exchange.js';
import {
  createWorld,
  nextEventAt,
  findServer,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';

/** An event with the time at which the page receives it, in ms since the start of the run. */
export interface EventArrival {
  readonly heard: LiveEvent;
  readonly now: number;
  /** The world after that event. */
  readonly world: World;
}

/** The delivery of events to the page: the offset of each process's clock, and the delay, in ms. */
export interface DeliveryOptions {
  readonly clockOffsets?: Readonly<Record<NodeId, number>>;
  readonly delayOf?: (node: NodeId, event: number) => number;
}

/** A simulated cluster that reports its events like processes with `GET /events`. */
export class SimulatedProcesses {
  readonly arrivals: EventArrival[] = [];
  readonly #boots = new Map<NodeId, number>();
  readonly #seqs = new Map<NodeId, number>();
  readonly #clockOffsets: Readonly<Record<NodeId, number>>;
  readonly #delayOf: (node: NodeId, event: number) => number;
  #world: World;

  constructor(
    origin: Origin,
    { clockOffsets: clockOffset = {}, delayOf = () => 2 }: DeliveryOptions = {},
  ) {
    this.#clockOffsets = clockOffset;
    this.#delayOf = delayOf;
    this.#world = createWorld(origin);
    for (const server of this.#world.servers) this.#start(server);
  }

  get world(): World {
    return this.#world;
  }

  advanceBy(ms: number): this {
    const until = this.#world.time + ms;
    while (nextEventAt(this.#world) <= until) this.#moveTo(advanceWorldOneEvent(this.#world));
    return this;
  }

  advanceUntil(condition: (world: World) => boolean): this {
    for (let events = 0; !condition(this.#world); events++) {
      if (events > 5000) throw new Error('not within 5000 events');
      this.#moveTo(advanceWorldOneEvent(this.#world));
    }
    return this;
  }

  apply(command: SimulationCommand): this {
    this.#moveTo(applyUserCommand(this.#world, { at: this.#world.time, command }));
    return this;
  }

  #moveTo(after: World): void {
    const before = this.#world;
    this.#world = after;
    const { event } = after;
    const killed = event.facts.find((fact) => fact.kind === 'killed' || fact.kind === 'panicked');
    if (killed !== undefined && 'node' in killed && typeof killed.node === 'string') {
      this.#deliver({ kind: 'gone', node: killed.node, at: this.#now() }, killed.node);
      return;
    }
    const restarted = event.facts.find((fact) => fact.kind === 'restarted');
    if (restarted !== undefined) {
      this.#start(findServer(after, restarted.node) as RaftServer);
      return;
    }
    const observed = inputOf(after);
    if (observed !== null) this.#reportStep(observed.node, observed.input, before);
  }

  #start(server: RaftServer): void {
    this.#boots.set(server.id, (this.#boots.get(server.id) ?? 0) + 1);
    this.#seqs.set(server.id, 0);
    this.#reportStep(server.id, { kind: 'start' }, this.#world);
  }

  #reportStep(node: NodeId, input: NodeStepEventInput, before: World): void {
    const { event, exchanges, servers } = this.#world;
    const server = servers.find(({ id }) => id === node) as RaftServer;
    const previous = before.servers.find(({ id }) => id === node) as RaftServer;
    const sends = exchanges
      .filter(({ id, from }) => from === node && id >= before.nextExchangeId)
      .map((exchange) => ({
        exchange: exchangeIdOf(exchange),
        to: exchange.to,
        path: exchange.path,
        body: exchange.request,
      })) as readonly NodeStepEventRequest[];
    const facts = event.facts.filter((fact) => 'rule' in fact) as readonly RaftFact[];
    const step = {
      node,
      input,
      sends,
      answers: answersOf(node, before, this.#world),
      facts: input.kind === 'start' ? [] : facts,
      seq: (this.#seqs.get(node) ?? 0) + 1,
      boot: `${node}-${this.#boots.get(node)}`,
      at: this.#now() + (this.#clockOffsets[node] ?? 0),
      state: this.#state(
        server,
        input.kind === 'start' ? null : previous,
        this.#clockOffsets[node] ?? 0,
      ),
    } satisfies NodeStepEvent;
    this.#seqs.set(node, step.seq);
    // Serialized, as it would be over the network.
    this.#deliver({ kind: 'step', step: JSON.parse(JSON.stringify(step)) as NodeStepEvent }, node);
  }

  #state(
    { node, machine }: RaftServer,
    previous: RaftServer | null,
    clockOffset: number,
  ): NodeStepEvent['state'] {
    let from = previous === null ? 1 : Math.min(previous.node.log.length, node.log.length) + 1;
    while (from > 1 && previous?.node.log.at(from - 1).term !== node.log.at(from - 1).term) from--;
    const timer = <T extends { readonly deadline: number }>(original: T) => ({
      ...original,
      deadline: original.deadline + clockOffset,
    });
    const { electionTimer, candidacy, leadership } = node;
    return {
      currentTerm: node.currentTerm,
      votedFor: node.votedFor,
      log: { length: node.log.length, from, entries: node.log.slice(from) },
      commitIndex: node.commitIndex,
      lastApplied: node.lastApplied,
      leaderId: node.leaderId,
      electionTimer: electionTimer && timer(electionTimer),
      candidacy: candidacy && { ...candidacy, retryTimer: timer(candidacy.retryTimer) },
      leadership: leadership && {
        nextIndex: leadership.nextIndex,
        matchIndex: leadership.matchIndex,
        heartbeatTimer: timer(leadership.heartbeatTimer),
      },
      machine: machine.toRecord(),
      paused: false,
      cut: [],
    };
  }

  #deliver(heard: LiveEvent, node: NodeId): void {
    const { events } = this.#world;
    const now = this.#now() + this.#delayOf(node, events);
    this.arrivals.push({ heard, now, world: this.#world });
  }

  /** Events within one ms get different fractions. */
  #now(): number {
    return this.#world.time + this.#world.events / 100_000;
  }
}

function exchangeIdOf({ id }: Exchange): string {
  return `call-${id}`;
}

/** The process and input of an event; null if no process noticed it. */
function inputOf({
  event,
  time,
}: World): { readonly node: NodeId; readonly input: NodeStepEventInput } | null {
  if (event.kind === 'timer') return { node: event.node, input: { kind: 'deadline' } };
  if (event.kind === 'command') {
    const request = event.facts.find((fact) => fact.kind === 'client-asked');
    if (request === undefined) return null;
    const { node, command, call } = request;
    const exchange = `call-${call}`;
    return { node, input: { kind: 'command', exchange, from: CLIENT_SENDER_ID, command } };
  }
  return event.kind === 'message' ? arrivalOf(event.exchange, event.facts, time) : null;
}

function arrivalOf(
  exchange: Exchange,
  facts: World['event']['facts'],
  time: number,
): ReturnType<typeof inputOf> {
  const { from, to, path, request, reply, phase } = exchange;
  const name = exchangeIdOf(exchange);
  const hasFact = (kind: string) => facts.some((fact) => fact.kind === kind);
  if (hasFact('message-lost') || hasFact('call-refused') || exchange.abandoned) return null;
  if (hasFact('call-failed') || (reply !== null && reply.failure !== null)) {
    const failure = reply?.failure ?? 'timed-out';
    return { node: from, input: { kind: 'failure', exchange: name, from: to, failure } };
  }
  if (from === CLIENT_SENDER_ID) return null;
  if (phase === 'request' && exchange.arrivesAt <= time) {
    const call = path === '/request' ? { kind: 'command' } : { kind: 'request', path };
    const body = path === '/request' ? request : { body: request };
    return { node: to, input: { ...call, ...body, exchange: name, from } as NodeStepEventInput };
  }
  if (phase !== 'reply' || reply === null || reply.failure !== null) return null;
  const { status, body } = reply;
  return { node: from, input: { kind: 'reply', exchange: name, from: to, status, body } };
}

function answersOf(node: NodeId, before: World, after: World): readonly NodeStepEventReply[] {
  const replies = after.exchanges.flatMap((exchange): readonly NodeStepEventReply[] => {
    const { id, to, phase, reply } = exchange;
    const previous = before.exchanges.find((other) => other.id === id);
    if (to !== node || phase !== 'reply' || previous?.phase === 'reply') return [];
    if (reply === null || reply.failure !== null) return [];
    return [{ exchange: exchangeIdOf(exchange), status: reply.status, body: reply.body }];
  });
  const answers = after.event.facts.flatMap((fact): readonly NodeStepEventReply[] => {
    if (fact.kind !== 'client-answered' || fact.node !== node || 'failure' in fact.answer)
      return [];
    const status = 'index' in fact.answer ? 200 : 503;
    return [{ exchange: `call-${fact.call}`, status, body: fact.answer }];
  });
  return [...replies, ...answers];
}
