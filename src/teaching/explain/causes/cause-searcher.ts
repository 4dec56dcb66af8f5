import type { NodeId, RaftNode, Timer } from '../../../core/raft/node.js';
import { isForcedTimer } from '../../../core/simulation/command.js';
import { arrivalTimeOf, type Exchange } from '../../../core/simulation/exchange.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { findExchangeOfEvent } from '../find-exchange-of-event.js';
import { representativeFact } from '../../../core/history/fact-priority.js';
import {
  hasFactPurpose,
  type FactPurpose,
  type ExplainableField,
} from '../../../core/history/fact-traits.js';
import type { BranchWorldCache } from '../branch-world-cache.js';
import { currentFlightOf, type MessageFlight } from '../message-flights.js';
import { findRpcDecision } from '../rpc-rule-checks.js';

/** A cause of a fact: an earlier event, and how it led there. */
export interface EventCause {
  /** The number of its event, or null if that is too far back. */
  readonly event: number | null;
  /** The relevant fact of that event; null for the start of the run. */
  readonly fact: Fact | null;
  readonly way: CauseMechanism;
}

/** A cause leads to its effect through a message, a timer, or a state that it created. */
export type CauseMechanism =
  | { readonly by: 'message'; readonly flight: MessageFlight }
  | { readonly by: 'timer' }
  | { readonly by: 'state'; readonly stateKind: CausalStateKind };

/** The kind of value that a rule compared, and that an earlier event had set. */
export type CausalStateKind =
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

type FactKind = Fact['kind'];

/** Describes a state of a node whose cause is wanted. */
interface NodeStateQuery {
  readonly kind: CausalStateKind;
  readonly node: NodeId;
  /** Returns true while the node is in the state. */
  readonly holds: (node: RaftNode) => boolean;
  /** The field of the node that stores the state. */
  readonly field: ExplainableField;
  /** The event from which the search goes back. By default, it is the event that is being explained. */
  readonly atEvent?: number;
}

/** Searches for the causes of one event: its message or timer, and the origin of the state that its rules read. */
export class CauseSearcher {
  readonly history: BranchWorldCache;
  readonly event: number;
  readonly before: World;
  readonly world: World;
  /** The message that arrived or the timer that ran out; null for a command from outside. */
  readonly trigger: EventCause | null;

  constructor(history: BranchWorldCache, event: number) {
    this.history = history;
    this.event = event;
    this.world = history.worldAt(event);
    this.before = history.worldAt(Math.max(history.firstEvent, event - 1));
    this.trigger = this.#findTrigger();
  }

  /** The event in which the message was sent, or this event if there was no message. */
  get sendEvent(): number {
    return this.trigger?.event ?? this.event;
  }

  /** The event's command. A delivery by hand is left out, because its message is the cause. */
  get userActionCause(): EventCause | null {
    if (this.trigger !== null) return null;
    const fact = this.world.event.facts.find((other) => 'by' in other);
    return fact === undefined
      ? null
      : { event: this.event, fact, way: { by: 'state', stateKind: 'act' } };
  }

  /** Returns a fact of this same event as a cause, selected by kind and optionally by node. */
  causeInSameEvent(stateKind: CausalStateKind, kind: FactKind, node?: NodeId): EventCause | null {
    const { facts } = this.world.event;
    const fact = facts.find(
      (other) => other.kind === kind && (node === undefined || isFactOfNode(other, node)),
    );
    return fact === undefined ? null : { event: this.event, fact, way: { by: 'state', stateKind } };
  }

  /** Finds the event that put a node into a state. Returns null if the state existed from the start, or does not exist. */
  causeOfNodeState({
    kind,
    node,
    holds,
    field,
    atEvent = this.event,
  }: NodeStateQuery): EventCause | null {
    return this.causeOfWorldState(
      kind,
      (world) => {
        const server = findServer(world, node);
        return server !== undefined && holds(server.node);
      },
      (world) => findFactWithTrait(world, node, `sets ${field}`),
      atEvent,
    );
  }

  /**
   * Finds the earlier event at which a node noted a time that it still remembers. A forced timer moves all such times
   * back, so the search continues before it.
   */
  causeOfRememberedTime(
    query: Pick<NodeStateQuery, 'kind' | 'node' | 'field'>,
    timeOf: (node: RaftNode) => number | null | undefined,
  ): EventCause | null {
    for (let atEvent = this.before.events; ;) {
      const server = findServer(this.history.worldAt(atEvent), query.node);
      const time = server && timeOf(server.node);
      if (time == null) return null;
      const cause = this.causeOfNodeState({
        ...query,
        holds: (node) => timeOf(node) === time,
        atEvent,
      });
      if (cause?.event == null) return cause;
      const { event } = this.history.worldAt(cause.event);
      if (event.kind !== 'command' || !isForcedTimer(event.command)) return cause;
      atEvent = cause.event - 1;
    }
  }

  /** Like `causeOfNodeState`, for any condition on the world. */
  causeOfWorldState(
    stateKind: CausalStateKind,
    holds: (world: World) => boolean,
    factOf: (world: World) => Fact | null,
    at = this.event,
  ): EventCause | null {
    if (!holds(this.history.worldAt(at))) return null;
    const event = this.history.findStartOfCondition(at, holds);
    if (event === 0) return null;
    const fact = event === null ? null : factOf(this.history.worldAt(event));
    return { event, fact, way: { by: 'state', stateKind } };
  }

  #findTrigger(): EventCause | null {
    const { event, time } = this.world;
    if (this.before === this.world) return null;
    if (event.kind === 'timer')
      return event.facts[0]?.kind === 'snapshot-taken' ? null : this.#findTimerCause(event.node);
    const exchange = findExchangeOfEvent(this.before, this.world);
    if (exchange === null) return null;
    if (arrivalTimeOf(exchange) <= time) return this.#findMessageCause(exchange, this.event - 1);
    // No reply arrived, so the cause is the caller's timeout, which started when the request was sent.
    const requestCause = this.#findMessageCause({ ...exchange, phase: 'request' }, this.event - 1);
    return { ...requestCause, way: { by: 'timer' } };
  }

  /** The step that set the expired election timer. Heartbeat timers need no explanation. */
  #findTimerCause(id: NodeId): EventCause | null {
    const timer = electionTimerOf(this.before, id);
    if (timer === null) return null;
    const startsElection = this.world.event.facts.some((fact) =>
      hasFactPurpose(fact, 'sets candidacy'),
    );
    // An estimated timer can expire before its deadline.
    const hasExpiredEarly = startsElection && timer.unsure !== undefined;
    if (timer.deadline > this.world.time && !hasExpiredEarly) return null;
    const event = this.history.findStartOfCondition(this.event - 1, (world) => {
      const other = electionTimerOf(world, id);
      return other?.deadline === timer.deadline && other.duration === timer.duration;
    });
    if (event === null || event === 0) return { event, fact: null, way: { by: 'timer' } };
    const fact = findFactWithTrait(this.history.worldAt(event), id, 'sets electionTimer');
    return { event, fact, way: { by: 'timer' } };
  }

  /**
   * Finds the step that sent a message that is still in flight after event `at`. For real nodes, that step may not have
   * been recorded.
   */
  #findMessageCause(exchange: Exchange, at: number): EventCause {
    const { id, phase } = exchange;
    const isReply = phase === 'reply';
    const isSent = ({ exchanges, nextExchangeId }: World) =>
      isReply
        ? exchanges.some((other) => other.id === id && other.phase === 'reply')
        : nextExchangeId > id;
    const event = isSent(this.history.worldAt(at))
      ? this.history.findStartOfCondition(at, isSent)
      : null;
    const { event: sending, exchanges } = this.history.worldAt(event ?? 0);
    if (event !== null && sending.kind === 'command' && sending.command.do === 'duplicate') {
      const { exchange: originalId } = sending.command;
      const original = exchanges.find((other) => other.id === originalId);
      // Trace a duplicated message through its original. A copied reply shares the original's request and the caller's
      // timeout.
      if (original !== undefined) return this.#findMessageCause({ ...original, phase }, event - 1);
    }
    const flight = currentFlightOf(exchange);
    const fact =
      event === null ? null : findSendingFact(this.history.worldAt(event), exchange, flight.from);
    return { event, fact, way: { by: 'message', flight } };
  }
}

function findSendingFact(world: World, { phase, path }: Exchange, from: NodeId): Fact | null {
  if (phase !== 'reply') return findFactWithTrait(world, from, `sends ${path}`);
  return findRpcDecision(world.event.facts) ?? findFactWithTrait(world, from, 'answers');
}

/** The node's last fact with this trait or, if there is none, the event's most important fact. */
function findFactWithTrait(
  { event: { facts } }: World,
  node: NodeId,
  trait: FactPurpose,
): Fact | null {
  const fact = facts.findLast((other) => hasFactPurpose(other, trait) && isFactOfNode(other, node));
  return fact ?? representativeFact(facts) ?? null;
}

function isFactOfNode(fact: Fact, node: NodeId): boolean {
  return 'node' in fact && fact.node === node;
}

function electionTimerOf(world: World, id: NodeId): Timer | null {
  return findServer(world, id)?.node.electionTimer ?? null;
}
