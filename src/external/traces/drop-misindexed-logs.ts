import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from './trace.js';

/**
 * Detects a program that takes snapshots without recording where its logs start, so that all their indexes would be
 * wrong. Such a program is recognized by a leader whose log loses committed entries.
 */
export function hasMisindexedLogs(steps: readonly TraceStep[]): boolean {
  const last = new Map<NodeId, TraceStep>();
  for (const step of steps) {
    const before = last.get(step.node);
    last.set(step.node, step);
    if (before?.incarnation !== step.incarnation || step.event === 'request') continue;
    const { role, log, commitIndex = 0 } = step.state;
    const staysLeader = role === 'leader' && before.state.role === 'leader';
    if (!staysLeader || !log || !before.state.log) continue;
    if (log.length < Math.min(commitIndex, before.state.log.length)) return true;
  }
  return false;
}

export const withoutLogs = (steps: readonly TraceStep[]): readonly TraceStep[] =>
  steps.map((step) => ({ ...step, state: { ...step.state, log: undefined, unknownUpTo: 0 } }));
