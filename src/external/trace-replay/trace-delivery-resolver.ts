import type {
  ObservedReply,
  ObservedExchange,
  ObservedRequest,
  MessageArrivalOrLoss,
} from '../observed/open-exchange-tracker.js';
import type { ObservedExchangeChanges } from '../observed/observed-event.js';
import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from '../traces/trace.js';
import { sampleLatencies, type TraceRpc, type RpcsByTraceStep } from './match-trace-rpcs.js';
import type { StepWithSends } from './group-steps.js';
import { medianOfSorted } from './estimate-settings.js';

/** A missing message counts as lost after this many median latencies. */
const LOST_AFTER_LATENCIES = 5;

/**
 * Determines when each recorded message arrived, or whether it was lost. A message counts as lost if its receiver
 * records arrivals but never records this message.
 */
export class TraceDeliveryResolver {
  readonly #calls: RpcsByTraceStep;
  readonly #toRunTime: (at: number) => number;
  /** Servers that record requests, and those that record replies. */
  readonly #recorders = { request: new Set<NodeId>(), reply: new Set<NodeId>() };
  /** The elections that were won, each as "server term". */
  readonly #wonElections = new Set<string>();
  readonly #recordsLateVotes: boolean;
  readonly #medianLatencyMs: number;
  readonly #end: number;

  constructor(
    steps: readonly TraceStep[],
    calls: RpcsByTraceStep,
    toRunTime: (at: number) => number,
  ) {
    this.#calls = calls;
    this.#toRunTime = toRunTime;
    this.#medianLatencyMs = medianOfSorted(sampleLatencies(calls)) ?? 1;
    this.#end = toRunTime(steps.at(-1)?.at ?? 0);
    let recordsLateVotes = false;
    for (const { event, node, request, state, logged } of steps) {
      // A line that is missing from a server's log file does not show that a message was lost.
      if (logged) continue;
      if (event === 'request' || event === 'reply') this.#recorders[event].add(node);
      const isVote = event === 'reply' && request?.path === '/request_vote';
      if (isVote && this.#wonElections.has(`${node} ${request.body.term}`)) recordsLateVotes = true;
      if (state.role === 'leader') this.#wonElections.add(`${node} ${state.currentTerm}`);
    }
    this.#recordsLateVotes = recordsLateVotes;
  }

  /** A message sent in this step that will be lost, and when it should have arrived; null if there is none. */
  lostMessageOf(
    step: TraceStep,
    now: number,
  ): { readonly at: number; readonly call: ObservedExchange } | null {
    const call = this.#calls.get(step);
    if (call === undefined || !this.#neverArrives(call, step)) return null;
    const { arrivesAt: at, lost } = this.#missingDelivery(now);
    return lost === null ? null : { at, call: toObservedCall(call) };
  }

  /** The messages that a step receives and sends. */
  trafficOf(group: StepWithSends, now: number): ObservedExchangeChanges {
    const [step] = group;
    const { event, node } = step;
    const sends: ObservedRequest[] = [];
    for (const groupStep of group) {
      const sent = groupStep.event === 'send' ? this.#sentRequest(groupStep, now) : null;
      if (sent !== null) sends.push(sent);
    }
    const recorded = this.#calls.get(step);
    if (recorded === undefined || (event !== 'request' && event !== 'reply')) {
      const isTimerEvent = event === 'timeout' || event === 'snapshot' || event === 'send';
      return { input: isTimerEvent ? { kind: 'timer', node } : { kind: 'start' }, sends };
    }
    const call = toObservedCall(recorded);
    if (event === 'reply') {
      const { reply: body } = recorded;
      return { input: { kind: 'reply', call, status: 200, body, failure: null }, sends };
    }
    const input = { kind: 'request', call } as const;
    const sentReply = this.#sentReply(recorded, step, now);
    return sentReply === null
      ? { input, sends, ends: [call.id] }
      : { input, sends, answers: [sentReply] };
  }

  /** Returns the request that a step sends, with its arrival or loss. Returns null if its outcome is unknown. */
  #sentRequest(step: TraceStep, now: number): ObservedRequest | null {
    const known = this.#calls.get(step);
    if (known === undefined) return null;
    const { arrivedAt, replyArrivedAt } = known;
    const call = toObservedCall(known);
    if (arrivedAt !== null) {
      const arrivesAt = Math.max(now, this.#toRunTime(arrivedAt));
      return { call, arrivesAt, lost: null, isUnseen: false };
    }
    if (this.#neverArrives(known, step)) {
      const { arrivesAt, lost } = this.#missingDelivery(now);
      return { call, arrivesAt, lost, isUnseen: false };
    }
    // The receiver records no requests, so show this request only if a reply proves that it arrived.
    return replyArrivedAt === null ? null : { call, arrivesAt: now, lost: null, isUnseen: true };
  }

  /** The reply to a request that has arrived; null if none is known. */
  #sentReply(call: TraceRpc, step: TraceStep, now: number): ObservedReply | null {
    const { reply: body, replyArrivedAt } = call;
    const neverArrives = this.#neverArrives(call, step);
    if (body === null || (replyArrivedAt === null && !neverArrives)) return null;
    const delivery = neverArrives
      ? this.#missingDelivery(now)
      : { arrivesAt: Math.max(now, this.#toRunTime(replyArrivedAt ?? now)), lost: null };
    return { call: toObservedCall(call), status: 200, body, ...delivery };
  }

  /** True if a message sent in this step never arrives, although its receiver would have recorded it. */
  #neverArrives(
    { from, to, request, arrivedAt, reply, replyArrivedAt }: TraceRpc,
    { event }: TraceStep,
  ): boolean {
    if (event === 'send') return arrivedAt === null && this.#recorders.request.has(to);
    const isReplyMissing = event === 'request' && reply !== null && replyArrivedAt === null;
    if (!isReplyMissing || !this.#recorders.reply.has(from)) return false;
    const mayBeLate =
      request.path === '/request_vote' && this.#wonElections.has(`${from} ${request.body.term}`);
    return this.#recordsLateVotes || !mayBeLate;
  }

  /**
   * Estimates the outcome of a message whose arrival is not recorded. It is lost, unless the file ends so soon that it
   * may still be in flight.
   */
  #missingDelivery(now: number): MessageArrivalOrLoss {
    const isLost = now + LOST_AFTER_LATENCIES * this.#medianLatencyMs <= this.#end;
    return { arrivesAt: now + this.#medianLatencyMs, lost: isLost ? 'chance' : null };
  }
}

const toObservedCall = ({ id, from, to, request }: TraceRpc): ObservedExchange => ({
  id,
  from,
  to,
  path: request.path,
  request: request.body,
  onBehalfOf: null,
});
