import type { NodeId } from '../../core/raft/node.js';
import type { NodeStepEvent } from '../../core/server/node-step-event.js';
import type { ClockAligner } from './clock-aligner.js';
import type { ExchangeLookahead } from './rpc-matcher.js';

/** An event of a process: one of its steps, or the end of its connection. */
export type LiveEvent =
  | { readonly kind: 'step'; readonly step: NodeStepEvent }
  /** The connection to a process ended. `at` is on the page's clock. */
  | { readonly kind: 'gone'; readonly node: NodeId; readonly at: number };

export function nodeOfLiveEvent(event: LiveEvent): NodeId {
  return event.kind === 'step' ? event.step.node : event.node;
}

const MIN_CAUSE_GAP_MS = 0.01;

const MAX_FINISHED_EXCHANGES = 2000;

/**
 * The maximum number of clock corrections, after which the times are used as they are. Correct clocks converge sooner.
 */
const MAX_CLOCK_CORRECTIONS = 100;

/** Received events whose order is not certain yet. All times are the page's, in ms. */
export class LiveEventQueue {
  readonly #clocks: ClockAligner;
  /** The waiting events of each process, in its own order. */
  readonly #waiting = new Map<NodeId, LiveEvent[]>();
  /**
   * These four maps index the queued steps by exchange name: the step that sends the request, receives it, replies to
   * it, or receives the result.
   */
  readonly #sendSteps = new Map<string, NodeStepEvent>();
  readonly #arrivalSteps = new Map<string, NodeStepEvent>();
  readonly #replySteps = new Map<string, NodeStepEvent>();
  readonly #outcomeSteps = new Map<string, NodeStepEvent>();
  /** The latest exchanges that have reached their receiver. */
  readonly #finished = new Set<string>();

  constructor(clocks: ClockAligner) {
    this.#clocks = clocks;
  }

  enqueue(event: LiveEvent): void {
    const node = nodeOfLiveEvent(event);
    const waiting = this.#waiting.get(node);
    if (waiting === undefined) this.#waiting.set(node, [event]);
    else waiting.push(event);
    if (event.kind === 'gone') return;
    const { step } = event;
    for (const { exchange } of step.sends) this.#sendSteps.set(exchange, step);
    for (const { exchange } of step.answers) this.#replySteps.set(exchange, step);
    const arrival = arrivingExchange(step);
    if (arrival !== null) this.#arrivalSteps.set(arrival, step);
    const outcome = endingExchange(step);
    if (outcome !== null) this.#outcomeSteps.set(outcome, step);
  }

  /** Removes and returns the earliest event at or before a time, or null if there is none. */
  dequeue(before: number): { readonly event: LiveEvent; readonly at: number } | null {
    const first = this.#earliest();
    if (first === null || first.at > before) return null;
    this.#waiting.get(first.node)?.shift();
    if (first.event.kind === 'step') {
      this.#clocks.fixOffset(first.event.step.boot);
      this.#unindexStep(first.event.step);
    }
    return first;
  }

  hasEventsFrom(node: NodeId): boolean {
    return this.#waiting.has(node);
  }

  /** The time of the first known event of each process. */
  firstEventTimes(): readonly number[] {
    return [...this.#waiting.values()].flatMap(([first]) =>
      first === undefined ? [] : [this.#timeOf(first)],
    );
  }

  readonly lookahead: ExchangeLookahead = {
    isFinished: (exchangeName) => this.#finished.has(exchangeName),
    arrivalOf: (exchangeName) => {
      const step = this.#arrivalSteps.get(exchangeName);
      return step === undefined ? null : this.#timeOfStep(step);
    },
    outcomeOf: (exchangeName) => {
      const step = this.#outcomeSteps.get(exchangeName);
      if (step === undefined) return null;
      return { at: this.#timeOfStep(step), answered: step.input.kind === 'reply' };
    },
  };

  #earliest() {
    for (let tries = 0; ; tries++) {
      let first: { event: LiveEvent; node: NodeId; at: number } | null = null;
      for (const [node, [event]] of this.#waiting) {
        if (event === undefined) continue;
        const at = this.#timeOf(event);
        if (first === null || at < first.at) first = { event, node, at };
      }
      const isSettled =
        first?.event.kind !== 'step' || !this.#correctClockIfEarly(first.event.step);
      if (isSettled || tries === MAX_CLOCK_CORRECTIONS) return first;
    }
  }

  /** Checks if a message would arrive before it is sent, and then sets the receiver's clock forward. */
  #correctClockIfEarly(step: NodeStepEvent): boolean {
    const cause =
      this.#sendSteps.get(arrivingExchange(step) ?? '') ??
      this.#replySteps.get(endingExchange(step) ?? '');
    if (cause === undefined || cause.node === step.node) return false;
    const notBefore = this.#timeOfStep(cause) + MIN_CAUSE_GAP_MS;
    if (this.#timeOfStep(step) >= notBefore) return false;
    return this.#clocks.setForward(step.boot, step.at, notBefore);
  }

  #timeOf(event: LiveEvent): number {
    return event.kind === 'gone' ? event.at : this.#timeOfStep(event.step);
  }

  #timeOfStep({ boot, at }: NodeStepEvent): number {
    return this.#clocks.toPageTime(boot, at);
  }

  #unindexStep(step: NodeStepEvent): void {
    for (const { exchange } of step.sends) this.#sendSteps.delete(exchange);
    for (const { exchange } of step.answers) this.#replySteps.delete(exchange);
    const [arrival, outcome] = [arrivingExchange(step), endingExchange(step)];
    if (arrival !== null) this.#arrivalSteps.delete(arrival);
    if (outcome !== null) this.#outcomeSteps.delete(outcome);
    for (const exchangeName of [arrival, outcome])
      if (exchangeName !== null) this.#finished.add(exchangeName);
    for (const exchangeName of this.#finished) {
      if (this.#finished.size <= MAX_FINISHED_EXCHANGES) break;
      this.#finished.delete(exchangeName);
    }
  }
}

function arrivingExchange({ input }: NodeStepEvent): string | null {
  const arrives = input.kind === 'request' || (input.kind === 'command' && input.from !== 'client');
  return arrives ? input.exchange : null;
}

/** The exchange whose result arrives in a step. */
function endingExchange({ input }: NodeStepEvent): string | null {
  return input.kind === 'reply' || input.kind === 'failure' ? input.exchange : null;
}
