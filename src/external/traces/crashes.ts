import type { NodeId } from '../../core/raft/node.js';
import type { Step } from './trace.js';

/**
 * Adds crashes, which servers cannot record themselves. If a server starts again without having stopped, its crash is
 * placed where another server first failed to reach it.
 */
export function withCrashes(steps: readonly Step[]): readonly Step[] {
  const last = new Map<NodeId, Step>();
  /** For each server, the first step since its last one in which another could not reach it. */
  const lost = new Map<NodeId, Step>();
  const crashes = new Map<Step, Step>();
  for (const step of steps) {
    const { node, event, peer } = step;
    const before = last.get(node);
    const missed = lost.get(node);
    if (
      event === 'start' &&
      before !== undefined &&
      before.event !== 'stop' &&
      missed !== undefined
    ) {
      const { life, state } = before;
      const { place, at } = missed;
      const crash = { place, at, node, life, state, event: 'stop', ...NOTHING_SAID } as const;
      crashes.set(missed, crash);
    }
    last.set(node, step);
    lost.delete(node);
    if (event === 'other' && peer !== null && !lost.has(peer)) lost.set(peer, step);
  }
  if (crashes.size === 0) return steps;
  return steps.flatMap((step) => {
    const crash = crashes.get(step);
    return crash === undefined ? step : [crash, step];
  });
}

const NOTHING_SAID = {
  isAfterGap: false,
  peer: null,
  request: null,
  reply: null,
  command: null,
} as const;
