import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from './trace.js';

/**
 * Adds crashes, which servers cannot record themselves. If a server starts again without having stopped, its crash is
 * placed where another server first failed to reach it.
 */
export function withInferredCrashes(steps: readonly TraceStep[]): readonly TraceStep[] {
  const last = new Map<NodeId, TraceStep>();
  /**
   * For each server, the first step in which a peer failed to reach it. The entry is cleared whenever the server takes
   * a step itself.
   */
  const firstUnreachable = new Map<NodeId, TraceStep>();
  const crashes = new Map<TraceStep, TraceStep>();
  for (const step of steps) {
    const { node, event, peer } = step;
    const before = last.get(node);
    const failedContact = firstUnreachable.get(node);
    const restartsWithoutStop =
      event === 'start' && before !== undefined && before.event !== 'stop';
    if (restartsWithoutStop && failedContact !== undefined) {
      const { incarnation, state } = before;
      const { place, at } = failedContact;
      const crash = { place, at, node, incarnation, state, event: 'stop', ...NO_MESSAGE } as const;
      crashes.set(
        failedContact,
        step.logged ? { ...crash, logged: { act: 'falls-silent' } } : crash,
      );
    }
    last.set(node, step);
    firstUnreachable.delete(node);
    if (event === 'other' && peer !== null && !firstUnreachable.has(peer))
      firstUnreachable.set(peer, step);
  }
  if (crashes.size === 0) return steps;
  return steps.flatMap((step) => {
    const crash = crashes.get(step);
    return crash === undefined ? step : [crash, step];
  });
}

const NO_MESSAGE = {
  isAfterGap: false,
  peer: null,
  request: null,
  reply: null,
  command: null,
} as const;
