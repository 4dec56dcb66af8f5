import type { NodeId, RaftNode, Timer } from '../../core/raft/node.js';
import { arrivalOf, type Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { serverOf, type World } from '../../core/simulation/world.js';
import { broughtTo } from './event-exchange.js';
import { headlineOf } from '../../core/history/fact-priority.js';
import { does, type Deed, type Field } from '../../core/history/fact-traits.js';
import type { Past } from './past.js';
import { flightOf, type Flight } from './traffic.js';
import { decisionOf } from './rpc-decision.js';

/** A cause of a fact: an earlier event, and how it led there. */
export interface Cause {
  /** The number of its event, or null if that is too far back. */
  readonly event: number | null;
  /** The relevant fact of that event; null for the start of the run. */
  readonly fact: Fact | null;
  readonly way: Way;
}

/** A cause leads to its effect through a message, a timer, or a state that it created. */
export type Way =
  | { readonly by: 'message'; readonly flight: Flight }
  | { readonly by: 'timer' }
  | { readonly by: 'state'; readonly matter: Matter };

/** The kind of value that a rule compared, and that an earlier event had set. */
export type Matter =
  | 'act'
  | 'candidacy'
  | 'vote'
  | 'copy'
  | 'entry'
  | 'commit'
  | 'leader'
  | 'next-index'
  | 'term-in-the-way'
  | 'vote-in-the-way'
  | 'entry-in-the-way'
  | 'election-over'
  | 'last-contact'
  | 'contact'
  | 'old-contact'
  | 'read'
  | 'support'
  | 'snapshot'
  | 'session'
  | 'first-try'
  | 'configuration'
  | 'catch-up'
  | 'transfer'
  | 'down'
  | 'paused'
  | 'loss';

type Kind = Fact['kind'];

/** Searches for the causes of one event: its message or timer, and the origin of the state that its rules read. */
export class Effect {
  readonly past: Past;
  readonly event: number;
  readonly before: World;
  readonly world: World;
  /** The message that arrived or the timer that ran out; null for a command from outside. */
  readonly trigger: Cause | null;

  constructor(past: Past, event: number) {
    this.past = past;
    this.event = event;
    this.world = past.at(event);
    this.before = past.at(Math.max(past.begin, event - 1));
    this.trigger = this.#trigger();
  }

  /** The event in which the message was sent, or this event if there was no message. */
  get sent(): number {
    return this.trigger?.event ?? this.event;
  }

  get act(): Cause | null {
    const fact = this.world.event.facts.find((one) => 'by' in one);
    return fact === undefined
      ? null
      : { event: this.event, fact, way: { by: 'state', matter: 'act' } };
  }

  /** Another fact of this event that caused the given one. */
  sibling(matter: Matter, kind: Kind, node?: NodeId): Cause | null {
    const { facts } = this.world.event;
    const fact = facts.find((one) => one.kind === kind && (node === undefined || isOf(one, node)));
    return fact === undefined ? null : { event: this.event, fact, way: { by: 'state', matter } };
  }

  /**
   * The event that created a node's state at a given event, by default this one. Null if the state existed from the
   * start, or does not exist. `field` is the part of the node that the state is about.
   */
  since(
    matter: Matter,
    node: NodeId,
    holds: (node: RaftNode) => boolean,
    field: Field,
    at = this.event,
  ): Cause | null {
    return this.sinceWorld(
      matter,
      (world) => {
        const server = serverOf(world, node);
        return server !== undefined && holds(server.node);
      },
      (world) => told(world, node, `sets ${field}`),
      at,
    );
  }

  /** Like `causeOfNodeState`, for any condition on the world. */
  sinceWorld(
    matter: Matter,
    holds: (world: World) => boolean,
    factOf: (world: World) => Fact | null,
    at = this.event,
  ): Cause | null {
    if (!holds(this.past.at(at))) return null;
    const event = this.past.since(at, holds);
    if (event === 0) return null;
    const fact = event === null ? null : factOf(this.past.at(event));
    return { event, fact, way: { by: 'state', matter } };
  }

  #trigger(): Cause | null {
    const { event, time } = this.world;
    if (this.before === this.world) return null;
    if (event.kind === 'timer')
      return event.facts[0]?.kind === 'snapshot-taken' ? null : this.#timer(event.node);
    const exchange = broughtTo(this.before, this.world);
    if (exchange === null) return null;
    if (arrivalOf(exchange) <= time) return this.#message(exchange, this.event - 1);
    // Nothing arrived: the caller's timeout ended, which began with the request.
    const asked = this.#message({ ...exchange, phase: 'request' }, this.event - 1);
    return { ...asked, way: { by: 'timer' } };
  }

  /** The step that set the expired election timer. Heartbeat timers need no explanation. */
  #timer(id: NodeId): Cause | null {
    const timer = timerOf(this.before, id);
    // An estimated timer can expire before its deadline.
    const hasExpired = this.world.event.facts.some((fact) => does(fact, 'sets candidacy'));
    if (
      timer === null ||
      (timer.deadline > this.world.time && !(hasExpired && timer.unsure !== undefined))
    )
      return null;
    const event = this.past.since(this.event - 1, (world) => {
      const other = timerOf(world, id);
      return other?.deadline === timer.deadline && other.duration === timer.duration;
    });
    const set = event === null ? null : this.past.at(event);
    const fact = set === null || event === 0 ? null : told(set, id, 'sets electionTimer');
    return { event, fact, way: { by: 'timer' } };
  }

  /**
   * The step that sent a message that is still in flight after event `at`. For real nodes, it may not have been
   * recorded.
   */
  #message(exchange: Exchange, at: number): Cause {
    const { id, phase } = exchange;
    const isReply = phase === 'reply';
    const isSent = ({ exchanges, nextExchangeId }: World) =>
      isReply
        ? exchanges.some((one) => one.id === id && one.phase === 'reply')
        : nextExchangeId > id;
    const event = isSent(this.past.at(at)) ? this.past.since(at, isSent) : null;
    const { event: sending, exchanges } = this.past.at(event ?? 0);
    if (event !== null && sending.kind === 'command' && sending.command.do === 'duplicate') {
      const { exchange: twin } = sending.command;
      const original = exchanges.find((one) => one.id === twin);
      // A copied reply shares the original's request, and with it the caller's timeout.
      if (original !== undefined) return this.#message({ ...original, phase }, event - 1);
    }
    const flight = flightOf(exchange);
    const fact = event === null ? null : sentBy(this.past.at(event), exchange, flight.from);
    return { event, fact, way: { by: 'message', flight } };
  }
}

function sentBy(world: World, { phase, path }: Exchange, from: NodeId): Fact | null {
  if (phase !== 'reply') return told(world, from, `sends ${path}`);
  return decisionOf(world.event.facts) ?? told(world, from, 'answers');
}

/** The node's last fact with this trait or, if there is none, the event's most important fact. */
function told({ event: { facts } }: World, node: NodeId, deed: Deed): Fact | null {
  const fact = facts.findLast((one) => does(one, deed) && isOf(one, node));
  return fact ?? headlineOf(facts) ?? facts[0] ?? null;
}

function isOf(fact: Fact, node: NodeId): boolean {
  return 'node' in fact && fact.node === node;
}

function timerOf(world: World, id: NodeId): Timer | null {
  return serverOf(world, id)?.node.electionTimer ?? null;
}
