import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from '../traces/trace.js';
import type { ObservedExchange } from '../observed/open-exchange-tracker.js';
import type { StepWithSends } from './group-steps.js';
import type { TraceDeliveryResolver } from './trace-delivery-resolver.js';

/** An event of a recorded run: a server's step, or a lost message. `at` is in ms of the run. */
export type ReplayEvent = StepEvent | LossEvent;

interface StepEvent {
  readonly at: number;
  readonly group: StepWithSends;
  /** The same server's previous step. */
  readonly last: TraceStep | undefined;
}

interface LossEvent {
  readonly at: number;
  readonly call: ObservedExchange;
}

/** All events of a recording in order, and for each step the index of its event in `all`. */
export interface OrderedReplayEvents {
  readonly all: readonly ReplayEvent[];
  readonly positions: ReadonlyMap<TraceStep, number>;
}

/** Puts the events of a recording in order; yields the progress from 0 to 1. */
export function* orderReplayEvents(
  groups: readonly StepWithSends[],
  delivery: TraceDeliveryResolver,
  toRunTime: (at: number) => number,
): Generator<number, OrderedReplayEvents> {
  const all: ReplayEvent[] = [];
  const positions = new Map<TraceStep, number>();
  const last = new Map<NodeId, TraceStep>();
  const losses: LossEvent[] = [];
  let next = 0;
  let at = 0;
  for (const [i, group] of groups.entries()) {
    yield i / groups.length;
    const [{ node, at: recordedAt }] = group;
    at = Math.max(at, toRunTime(recordedAt));
    for (let lost = losses[next]; lost !== undefined && lost.at <= at; lost = losses[++next]) {
      all.push(lost);
    }
    for (const step of group) {
      positions.set(step, all.length);
      const lost = delivery.lostMessageOf(step, at);
      if (lost !== null) losses.push(lost);
    }
    all.push({ at, group, last: last.get(node) });
    last.set(node, group.at(-1) as TraceStep);
  }
  return { all, positions };
}
