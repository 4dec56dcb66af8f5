import type { NodeId } from '../../core/raft/node.js';
import type { TraceFieldName, TraceStep } from './trace.js';

/**
 * Drops the logs of a program that takes snapshots without recording where its logs start, because all their indexes
 * would be wrong. Such a program is recognized by a leader whose log loses committed entries.
 */
export function withoutMisindexedLogs(
  steps: readonly TraceStep[],
  recordedFields: Set<TraceFieldName>,
): readonly TraceStep[] {
  const last = new Map<NodeId, TraceStep>();
  const isShifted = steps.some((step) => {
    const before = last.get(step.node);
    last.set(step.node, step);
    if (before?.incarnation !== step.incarnation || step.event === 'request') return false;
    const [{ role, log, commitIndex = 0 }, previous] = [step.state, before.state];
    if (role !== 'leader' || previous.role !== 'leader' || !log || !previous.log) return false;
    return log.length < Math.min(commitIndex, previous.log.length);
  });
  if (!isShifted) return steps;
  recordedFields.delete('log');
  recordedFields.add('snapshot');
  return steps.map((step) => ({
    ...step,
    state: { ...step.state, log: undefined, unknownUpTo: 0 },
  }));
}
