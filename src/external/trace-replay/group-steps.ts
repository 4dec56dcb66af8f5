import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from '../traces/trace.js';

/** Messages sent within this many ms after a step, while the server holds its lock, belong to that step. */
const SAME_STEP_WITHIN_MS = 1.5;

/** A step with the messages it sent. A heartbeat consists only of messages. */
export type StepWithSends = readonly [TraceStep, ...TraceStep[]];

/** The steps of a recording with their messages, in order. */
export function groupStepsWithSends(steps: readonly TraceStep[]): readonly StepWithSends[] {
  const groups: [TraceStep, ...TraceStep[]][] = [];
  const latestGroups = new Map<NodeId, [TraceStep, ...TraceStep[]]>();
  for (const step of steps) {
    const open = latestGroups.get(step.node);
    const msSinceStep = step.at - (open?.at(-1)?.at ?? -Infinity);
    // In a server's log file, the line that caused a message may be missing.
    const mayBelong = !step.logged || step.state.currentTerm === open?.[0].state.currentTerm;
    if (step.event === 'send' && mayBelong && msSinceStep < SAME_STEP_WITHIN_MS) {
      open?.push(step);
      continue;
    }
    const group: [TraceStep] = [step];
    groups.push(group);
    latestGroups.set(step.node, group);
  }
  return groups;
}
