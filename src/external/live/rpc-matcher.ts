import type {
  ObservedExchange,
  ObservedExchangeResult,
  ObservedRequest,
  ObservedReply,
} from '../observed/open-exchange-tracker.js';
import type { ObservedEventTrigger, ObservedExchangeChanges } from '../observed/observed-event.js';
import type { NodeId } from '../../core/raft/node.js';
import type {
  NodeStepEventReply,
  NodeStepEvent,
  NodeStepEventInput,
  NodeStepEventRequest,
} from '../../core/server/node-step-event.js';
import type { ClientError, ClientReply, ClientRequest } from '../../core/server/raft-server.js';
import {
  arrivalTimeOf,
  CLIENT_SENDER_ID,
  isInFlight,
  type Exchange,
  type ExchangeFailure,
  type MessageLossReason,
} from '../../core/simulation/exchange.js';
import type { Fact, WorldFact } from '../../core/simulation/facts.js';
import { linkName, findServer, type World } from '../../core/simulation/world.js';
import type { ProcessToRunTimeConverter } from './convert-reported-state.js';

/** Looks ahead in the queue for the other end of an exchange. Times in ms of the run. */
export interface ExchangeLookahead {
  /**
   * True if the request's arrival or result has already been processed, which means that the sender's report came late.
   */
  readonly isFinished: (name: string) => boolean;
  /** Returns the time at which a request arrives, or null if it is unknown. */
  readonly arrivalOf: (name: string) => number | null;
  /**
   * Returns when the caller receives the result of an exchange, and whether the result is a reply or a failure. Returns
   * null if this is unknown.
   */
  readonly outcomeOf: (name: string) => { readonly at: number; readonly answered: boolean } | null;
}

/** Travel time in ms for messages whose arrival is never reported. */
const ASSUMED_LATENCY_MS = 1000;

/** An exchange without a result expires this long after its expected arrival, or at the maximum age. */
const OVERDUE_AFTER_MS = 500;
const MAX_EXCHANGE_AGE_MS = 10_000;

const MAX_EXPIRED_EXCHANGES = 2000;

/** Matches the sender's and the receiver's report of each RPC by the name of their exchange. */
export class RpcMatcher {
  readonly #lookahead: ExchangeLookahead;
  /** The calls that have no result yet, keyed by exchange name. */
  readonly #calls = new Map<string, ObservedExchange>();
  /** The latest exchanges that were removed without a result, by name. Their messages may still arrive. */
  readonly #expired = new Map<string, Exchange>();
  /** Links whose last call was refused. Further refusals are not reported. */
  readonly #refusingLinks = new Set<string>();
  // State during a step
  #world: World;
  #now = 0;
  #toRunTime: ProcessToRunTimeConverter = (at) => at;
  #facts: Fact[] = [];
  #nextId = 1;
  #ends: number[] = [];

  constructor(world: World, lookahead: ExchangeLookahead) {
    this.#world = world;
    this.#lookahead = lookahead;
  }

  /**
   * Returns a step's changes to the messages in flight, and all facts to report. `facts` are placed before the step's
   * own.
   */
  matchStep(
    { node, input, sends, answers, facts: stepFacts }: NodeStepEvent,
    now: number,
    world: World,
    facts: readonly Fact[],
    toRunTime: ProcessToRunTimeConverter,
  ): ObservedExchangeChanges & { readonly facts: readonly Fact[] } {
    this.#world = world;
    this.#now = now;
    this.#toRunTime = toRunTime;
    this.#facts = [...facts];
    this.#nextId = world.nextExchangeId;
    this.#ends = this.#expireExchanges(input);
    const returns = this.#reviveExchange(input);
    const clientRequests = this.#clientRequestTo(node, input);
    const converted = this.#convertInput(node, input);
    this.#facts.push(...stepFacts);
    return {
      input: converted,
      returns,
      sends: [...clientRequests, ...sends.flatMap((sent) => this.#sendRequest(node, sent, input))],
      answers: answers.flatMap((answered) => this.#sendReply(node, answered)),
      ends: this.#ends,
      facts: this.#facts,
    };
  }

  /** Drops finished and overdue calls; returns the IDs of the overdue ones. */
  #expireExchanges(input: NodeStepEventInput): number[] {
    const arriving = 'exchange' in input ? this.#calls.get(input.exchange)?.id : null;
    const { exchanges } = this.#world;
    const overdue = exchanges.filter(
      (exchange) =>
        exchange.id !== arriving && isOverdue(exchange, this.#now) && !this.#isAwaited(exchange),
    );
    const open = new Set(exchanges.map(({ id }) => id));
    for (const [name, { id }] of this.#calls) {
      const expired = overdue.find((exchange) => exchange.id === id);
      if (expired !== undefined) this.#expired.set(name, expired);
      if (expired !== undefined || !open.has(id)) this.#calls.delete(name);
    }
    for (const name of this.#expired.keys()) {
      if (this.#expired.size <= MAX_EXPIRED_EXCHANGES) break;
      this.#expired.delete(name);
    }
    return overdue.map(({ id }) => id);
  }

  /** Opens a removed exchange again if its message arrives after all. */
  #reviveExchange(input: NodeStepEventInput): readonly Exchange[] {
    if (input.kind !== 'request' && input.kind !== 'reply') return [];
    const expired = this.#expired.get(input.exchange);
    if (expired === undefined || this.#calls.has(input.exchange)) return [];
    this.#expired.delete(input.exchange);
    this.#calls.set(input.exchange, expired);
    return [expired];
  }

  /** True if an overdue message should be kept, because its receiver is paused or a queued event shows its arrival. */
  #isAwaited({ id, phase, from, to }: Exchange): boolean {
    const isReply = phase === 'reply';
    if (findServer(this.#world, isReply ? from : to)?.status === 'paused') return true;
    const [name = ''] = [...this.#calls].find(([, call]) => call.id === id) ?? [];
    return (isReply ? this.#lookahead.outcomeOf(name) : this.#lookahead.arrivalOf(name)) !== null;
  }

  /** Synthesizes the sending of a client's request, because clients report no events. */
  #clientRequestTo(node: NodeId, input: NodeStepEventInput): readonly ObservedRequest[] {
    if (input.kind !== 'command' || input.from !== CLIENT_SENDER_ID) return [];
    const request = clientRequestOf(input);
    const call = this.#openCall(input.exchange, {
      path: '/request',
      request,
      from: CLIENT_SENDER_ID,
      to: node,
    });
    this.#facts.push({ kind: 'client-asked', call: call.id, node, ...request });
    return [{ call, arrivesAt: this.#now, lost: null, isUnseen: true }];
  }

  #convertInput(node: NodeId, input: NodeStepEventInput): ObservedEventTrigger {
    switch (input.kind) {
      case 'start':
      case 'snapshot':
      case 'transfer':
      case 'reconfigure':
        return { kind: 'start' };
      case 'fault':
        this.#facts.push({ kind: 'fault-used', node, fault: input.fault, peer: input.peer });
        return { kind: 'start' };
      case 'deadline':
      case 'compact':
        return { kind: 'timer', node };
      case 'request':
        return this.#receiveRequest(node, input, { path: input.path, request: input.body });
      case 'command':
        if (input.from === CLIENT_SENDER_ID) return { kind: 'start' };
        return this.#receiveRequest(node, input, {
          path: '/request',
          request: clientRequestOf(input),
        });
      case 'reply':
        return this.#receiveResult(input.exchange, { ...input, failure: null });
      case 'failure':
        return this.#receiveResult(input.exchange, {
          status: null,
          body: null,
          failure: input.failure,
        });
    }
  }

  #receiveRequest(
    to: NodeId,
    { exchange: name, from }: { readonly exchange: string; readonly from: NodeId },
    request: Pick<ObservedExchange, 'path' | 'request'>,
  ): ObservedEventTrigger {
    const call = this.#calls.get(name) ?? this.#openCall(name, { ...request, from, to });
    return { kind: 'request', call };
  }

  /** Handles the reply or failure that a caller receives. */
  #receiveResult(
    name: string,
    { status, body, failure }: Omit<ObservedExchangeResult, 'call'>,
  ): ObservedEventTrigger {
    const call = this.#calls.get(name);
    if (call === undefined) return { kind: 'start' };
    const { id, from, to, path } = call;
    const link = linkName(from, to);
    if (failure !== null) {
      const leg = { exchange: id, from, to, path, leg: 'request' } as const;
      this.#facts.push(failureFact(failure, leg, this.#refusingLinks.has(link)));
    }
    if (failure === 'connection-refused') this.#refusingLinks.add(link);
    else this.#refusingLinks.delete(link);
    return { kind: 'reply', call, status, body, failure };
  }

  #sendRequest(
    from: NodeId,
    { exchange: name, to, path, body, arrives }: NodeStepEventRequest,
    input: NodeStepEventInput,
  ): readonly ObservedRequest[] {
    const clientCall =
      path === '/request' && input.kind === 'command' ? this.#calls.get(input.exchange) : undefined;
    if (clientCall !== undefined && path === '/request') {
      const { command } = body;
      const forwarded = { call: clientCall.id, node: from, leader: to, command };
      this.#facts.push({ kind: 'client-forwarded', ...forwarded });
    }
    // If the receiver's report came first, there is no flight left to show.
    if (this.#calls.has(name) || this.#lookahead.isFinished(name)) return [];
    const onBehalfOf = clientCall?.id ?? null;
    const call = this.#openCall(name, { path, request: body, from, to }, onBehalfOf);
    const arrival = this.#lookahead.arrivalOf(name);
    const outcome = this.#lookahead.outcomeOf(name);
    const loss = this.#lossOn(from, to, outcome);
    const end = outcome?.answered === false ? outcome.at : this.#expectedArrival(arrives);
    if (arrival !== null) return [{ call, arrivesAt: arrival, lost: null, isUnseen: false }];
    // A receiver that the page cannot reach will not report the message's arrival.
    const isUnseen = loss === null && !this.#isReachable(to);
    return [{ call, arrivesAt: end, lost: loss, isUnseen }];
  }

  /** Returns the arrival time that the sender reports, or else an estimate. */
  #expectedArrival(arrives: number | undefined): number {
    return arrives === undefined
      ? this.#now + ASSUMED_LATENCY_MS
      : Math.max(this.#now, this.#toRunTime(arrives));
  }

  #sendReply(
    node: NodeId,
    { exchange: name, status, body, arrives }: NodeStepEventReply,
  ): readonly ObservedReply[] {
    const call = this.#calls.get(name);
    if (call === undefined) return [];
    const outcome = this.#lookahead.outcomeOf(name);
    const mayBeSeen = outcome !== null || arrives !== undefined || this.#isReachable(call.from);
    if (call.from === CLIENT_SENDER_ID && 'command' in call.request) {
      const { command } = call.request;
      const answer = toClientReply(status, body);
      this.#facts.push({ kind: 'client-answered', call: call.id, node, command, answer });
    } else if (mayBeSeen) {
      const arrivesAt = outcome?.at ?? this.#expectedArrival(arrives);
      return [{ call, status, body, arrivesAt, lost: this.#lossOn(node, call.from, outcome) }];
    }
    this.#ends.push(call.id);
    return [];
  }

  #openCall(
    name: string,
    { from, to, path, request }: Pick<ObservedExchange, 'from' | 'to' | 'path' | 'request'>,
    onBehalfOf: number | null = null,
  ): ObservedExchange {
    const call = { id: this.#nextId++, from, to, path, request, onBehalfOf };
    this.#calls.set(name, call);
    return call;
  }

  /** The reason for which a message is already known to be lost; null if it is not. */
  #lossOn(
    from: NodeId,
    to: NodeId,
    outcome: ReturnType<ExchangeLookahead['outcomeOf']>,
  ): MessageLossReason | null {
    if (this.#world.cuts.includes(linkName(from, to))) return 'cut';
    return outcome?.answered === false ? 'chance' : null;
  }

  #isReachable(id: NodeId): boolean {
    return findServer(this.#world, id)?.status === 'up';
  }
}

/** True if nothing more is expected of an exchange. */
function isOverdue(exchange: Exchange, now: number): boolean {
  const missed = isInFlight(exchange) && arrivalTimeOf(exchange) < now - OVERDUE_AFTER_MS;
  return missed || exchange.sentAt < now - MAX_EXCHANGE_AGE_MS;
}

function failureFact(
  failure: ExchangeFailure,
  call: Omit<Extract<WorldFact, { kind: 'call-failed' }>, 'kind' | 'failure'>,
  wasRefusedBefore: boolean,
): Fact {
  return failure === 'connection-refused' && !wasRefusedBefore
    ? { kind: 'call-refused', ...call }
    : { kind: 'call-failed', failure, ...call };
}

/** The body of a client's request. */
function clientRequestOf(input: Extract<NodeStepEventInput, { kind: 'command' }>): ClientRequest {
  const { command, read, client, sequence } = input;
  const hasSession = client !== undefined && sequence !== undefined;
  return { command, ...(read !== undefined && { read }), ...(hasSession && { client, sequence }) };
}

const CLIENT_ERRORS: Readonly<Record<Exclude<ClientError, 'rejected'>, true>> = {
  'no-leader': true,
  'not-leader': true,
  overwritten: true,
  unreachable: true,
  transferring: true,
  'old-sequence': true,
  'outcome-unknown': true,
};

/**
 * Converts an HTTP response to a client reply. An unexpected body counts as a timeout, because the command's outcome is
 * unknown.
 */
export function toClientReply(
  status: number,
  body: NodeStepEventReply['body'] | null,
): ClientReply | { readonly failure: ExchangeFailure } {
  if (status === 400 || status === 409) return { error: 'rejected' };
  if (body === null) return { failure: 'timed-out' };
  if ('index' in body) return body;
  return 'error' in body && Object.hasOwn(CLIENT_ERRORS, body.error)
    ? (body as ClientReply)
    : { failure: 'timed-out' };
}
