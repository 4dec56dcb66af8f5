import type { NodeId } from '../../core/raft/node.js';
import type { Detail, Step } from './trace.js';

/**
 * Drops the logs of a program that takes snapshots without recording where its logs start, because all their indexes
 * would be wrong. Such a program is recognized by a leader whose log loses committed entries.
 */
export function withoutShiftedLogs(steps: readonly Step[], tells: Set<Detail>): readonly Step[] {
  const last = new Map<NodeId, Step>();
  const isShifted = steps.some((step) => {
    const before = last.get(step.node);
    last.set(step.node, step);
    if (before?.life !== step.life || step.event === 'request') return false;
    const [{ role, log, commitIndex = 0 }, was] = [step.state, before.state];
    if (role !== 'leader' || was.role !== 'leader' || !log || !was.log) return false;
    return log.length < Math.min(commitIndex, was.log.length);
  });
  if (!isShifted) return steps;
  tells.delete('log');
  tells.add('snapshot');
  return steps.map((step) => ({
    ...step,
    state: { ...step.state, log: undefined, unknownUpTo: 0 },
  }));
}
