import type { Call, Sent as Sending, Answered as Answering } from '../observed/messages.js';
import type { Input, Traffic } from '../observed/observed-event.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Answered, Observation, Observed, Sent } from '../../core/server/event-stream.js';
import type { ClientError, ClientReply, ClientRequest } from '../../core/server/server.js';
import {
  arrivalOf,
  CLIENT,
  isFlying,
  type Exchange,
  type Failure,
  type Loss,
} from '../../core/simulation/exchange.js';
import type { Fact, WorldFact } from '../../core/simulation/facts.js';
import { linkName, serverOf, type World } from '../../core/simulation/world.js';
import type { Placing } from './replica.js';

/** Looks ahead in the queue for the other end of an exchange. Times in ms of the run. */
export interface Ahead {
  /** True if the exchange has arrived or its result is known, so that its sending is reported late. */
  readonly isOver: (name: string) => boolean;
  /** The arrival of a request; null if unknown. */
  readonly arrivalOf: (name: string) => number | null;
  /** When its caller gets the result, and whether it is a reply; null if unknown. */
  readonly outcomeOf: (name: string) => { readonly at: number; readonly answered: boolean } | null;
}

/** Travel time in ms for messages whose arrival is never reported. */
const PATIENCE = 1000;

/** An exchange without a result expires this long after its expected arrival, or at the maximum age. */
const OVERDUE = 500;
const FORGOTTEN = 10_000;

const MOST_MISSING = 2000;

/** Matches the sender's and the receiver's report of each RPC by the name of their exchange. */
export class Wire {
  readonly #ahead: Ahead;
  /** The open calls by name. */
  readonly #calls = new Map<string, Call>();
  /** The latest exchanges that were removed without a result, by name. Their messages may still arrive. */
  readonly #missing = new Map<string, Exchange>();
  /** Links whose last call was refused. Further refusals are not reported. */
  readonly #refusing = new Set<string>();
  // State during a step
  #world: World;
  #now = 0;
  #place: Placing = (at) => at;
  #facts: Fact[] = [];
  #nextId = 1;
  #ends: number[] = [];

  constructor(world: World, ahead: Ahead) {
    this.#world = world;
    this.#ahead = ahead;
  }

  /** The messages of a step, and all facts to report. `facts` come before the step's own. */
  take(
    { node, input, sends, answers, facts: told }: Observation,
    now: number,
    world: World,
    facts: readonly Fact[],
    place: Placing,
  ): Traffic & { readonly facts: readonly Fact[] } {
    this.#world = world;
    this.#now = now;
    this.#place = place;
    this.#facts = [...facts];
    this.#nextId = world.nextExchangeId;
    this.#ends = this.#forget(input);
    const returns = this.#recall(input);
    const asked = this.#askedBy(node, input);
    const taken = this.#takeIn(node, input);
    this.#facts.push(...told);
    return {
      input: taken,
      returns,
      sends: [...asked, ...sends.flatMap((sent) => this.#send(node, sent, input))],
      answers: answers.flatMap((answered) => this.#answer(node, answered)),
      ends: this.#ends,
      facts: this.#facts,
    };
  }

  /** Drops finished and overdue calls; returns the IDs of the overdue ones. */
  #forget(input: Observed): number[] {
    const arriving = 'exchange' in input ? this.#calls.get(input.exchange)?.id : null;
    const { exchanges } = this.#world;
    const overdue = exchanges.filter(
      (one) => one.id !== arriving && isOverdue(one, this.#now) && !this.#isAwaited(one),
    );
    const open = new Set(exchanges.map(({ id }) => id));
    for (const [name, { id }] of this.#calls) {
      const missing = overdue.find((one) => one.id === id);
      if (missing !== undefined) this.#missing.set(name, missing);
      if (missing !== undefined || !open.has(id)) this.#calls.delete(name);
    }
    for (const name of this.#missing.keys()) {
      if (this.#missing.size <= MOST_MISSING) break;
      this.#missing.delete(name);
    }
    return overdue.map(({ id }) => id);
  }

  /** Opens a removed exchange again if its message arrives after all. */
  #recall(input: Observed): readonly Exchange[] {
    if (input.kind !== 'request' && input.kind !== 'reply') return [];
    const missing = this.#missing.get(input.exchange);
    if (missing === undefined || this.#calls.has(input.exchange)) return [];
    this.#missing.delete(input.exchange);
    this.#calls.set(input.exchange, missing);
    return [missing];
  }

  /** True for a message that waits for a paused process, or that is known to arrive. */
  #isAwaited({ id, phase, from, to }: Exchange): boolean {
    const isReply = phase === 'reply';
    if (serverOf(this.#world, isReply ? from : to)?.status === 'paused') return true;
    const [name = ''] = [...this.#calls].find(([, call]) => call.id === id) ?? [];
    return (isReply ? this.#ahead.outcomeOf(name) : this.#ahead.arrivalOf(name)) !== null;
  }

  /** A client's command. Clients report no events, so its sending is made up here. */
  #askedBy(node: NodeId, input: Observed): readonly Sending[] {
    if (input.kind !== 'command' || input.from !== CLIENT) return [];
    const request = requestIn(input);
    const call = this.#open(input.exchange, {
      path: '/request',
      request,
      from: CLIENT,
      to: node,
    });
    this.#facts.push({ kind: 'client-asked', call: call.id, node, ...request });
    return [{ call, arrivesAt: this.#now, lost: null, isUnseen: true }];
  }

  #takeIn(node: NodeId, input: Observed): Input {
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
        return this.#arrive(node, input, { path: input.path, request: input.body });
      case 'command':
        return input.from === CLIENT
          ? { kind: 'start' }
          : this.#arrive(node, input, { path: '/request', request: requestIn(input) });
      case 'reply':
        return this.#hear(input.exchange, { ...input, failure: null });
      case 'failure':
        return this.#hear(input.exchange, { status: null, body: null, failure: input.failure });
    }
  }

  #arrive(
    to: NodeId,
    { exchange: name, from }: { readonly exchange: string; readonly from: NodeId },
    asked: Pick<Call, 'path' | 'request'>,
  ): Input {
    const call = this.#calls.get(name) ?? this.#open(name, { ...asked, from, to });
    return { kind: 'request', call };
  }

  /** The result of a call at its caller. */
  #hear(
    name: string,
    {
      status,
      body,
      failure,
    }: { readonly status: number | null; readonly body: unknown; readonly failure: Failure | null },
  ): Input {
    const call = this.#calls.get(name);
    if (call === undefined) return { kind: 'start' };
    const { id, from, to, path } = call;
    const link = linkName(from, to);
    if (failure !== null) {
      const leg = { exchange: id, from, to, path, leg: 'request' } as const;
      this.#facts.push(failureFact(failure, leg, this.#refusing.has(link)));
    }
    if (failure === 'connection-refused') this.#refusing.add(link);
    else this.#refusing.delete(link);
    return { kind: 'reply', call, status, body, failure };
  }

  #send(
    from: NodeId,
    { exchange: name, to, path, body, arrives }: Sent,
    input: Observed,
  ): readonly Sending[] {
    if (this.#calls.has(name) || this.#ahead.isOver(name)) return [];
    const asked =
      path === '/request' && input.kind === 'command' ? this.#calls.get(input.exchange) : undefined;
    const onBehalfOf = asked?.id ?? null;
    const call = this.#open(name, { path, request: body, from, to }, onBehalfOf);
    const arrival = this.#ahead.arrivalOf(name);
    const outcome = this.#ahead.outcomeOf(name);
    const loss = this.#lossOn(from, to, outcome);
    const end = outcome?.answered === false ? outcome.at : this.#planned(arrives);
    if (asked !== undefined && path === '/request') {
      const { command } = body;
      const forwarded = { call: call.id, node: from, leader: to, command };
      this.#facts.push({ kind: 'client-forwarded', ...forwarded });
    }
    return [
      {
        call,
        arrivesAt: arrival ?? end,
        lost: arrival === null ? loss : null,
        // The messages that an unseen receiver got are unknown.
        isUnseen: arrival === null && loss === null && !this.#isReachable(to),
      },
    ];
  }

  /** Uses the arrival time that the sender reports, if there is one. */
  #planned(arrives: number | undefined): number {
    return arrives === undefined ? this.#now + PATIENCE : Math.max(this.#now, this.#place(arrives));
  }

  #answer(node: NodeId, { exchange: name, status, body, arrives }: Answered): readonly Answering[] {
    const call = this.#calls.get(name);
    if (call === undefined) return [];
    const outcome = this.#ahead.outcomeOf(name);
    if (call.from === CLIENT && 'command' in call.request) {
      const { command } = call.request;
      const answer = clientAnswer(body);
      this.#facts.push({ kind: 'client-answered', call: call.id, node, command, answer });
    } else if (outcome !== null || arrives !== undefined || this.#isReachable(call.from)) {
      const arrivesAt = outcome?.at ?? this.#planned(arrives);
      return [{ call, status, body, arrivesAt, lost: this.#lossOn(node, call.from, outcome) }];
    }
    this.#ends.push(call.id);
    return [];
  }

  #open(
    name: string,
    { from, to, path, request }: Pick<Call, 'from' | 'to' | 'path' | 'request'>,
    onBehalfOf: number | null = null,
  ): Call {
    const call = { id: this.#nextId++, from, to, path, request, onBehalfOf };
    this.#calls.set(name, call);
    return call;
  }

  /** The reason for which a message is already known to be lost; null if it is not. */
  #lossOn(from: NodeId, to: NodeId, outcome: ReturnType<Ahead['outcomeOf']>): Loss | null {
    if (this.#world.cuts.includes(linkName(from, to))) return 'cut';
    return outcome?.answered === false ? 'chance' : null;
  }

  #isReachable(id: NodeId): boolean {
    return serverOf(this.#world, id)?.status === 'up';
  }
}

/** True if nothing more is expected of an exchange. */
function isOverdue(exchange: Exchange, now: number): boolean {
  const missed = isFlying(exchange) && arrivalOf(exchange) < now - OVERDUE;
  return missed || exchange.sentAt < now - FORGOTTEN;
}

function failureFact(
  failure: Failure,
  call: Omit<Extract<WorldFact, { kind: 'call-failed' }>, 'kind' | 'failure'>,
  before: boolean,
): Fact {
  return failure === 'connection-refused' && !before
    ? { kind: 'call-refused', ...call }
    : { kind: 'call-failed', failure, ...call };
}

/** The body of a client's request. */
function requestIn(input: Extract<Observed, { kind: 'command' }>): ClientRequest {
  const { command, read, client, sequence } = input;
  const isNumbered = client !== undefined && sequence !== undefined;
  return { command, ...(read !== undefined && { read }), ...(isNumbered && { client, sequence }) };
}

const REFUSALS: Readonly<Record<ClientError, true>> = {
  'no-leader': true,
  'not-leader': true,
  overwritten: true,
  unreachable: true,
  transferring: true,
  'old-sequence': true,
  'outcome-unknown': true,
};

/** The reply to a client. If a process says anything unexpected, the result of the command is unknown. */
export function clientAnswer(
  body: Answered['body'] | null,
): ClientReply | { readonly failure: Failure } {
  if (body === null) return { failure: 'timed-out' };
  if ('index' in body) return body;
  return 'error' in body && Object.hasOwn(REFUSALS, body.error)
    ? (body as ClientReply)
    : { failure: 'timed-out' };
}
