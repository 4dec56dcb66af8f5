/* A killed instance of a server can keep running in the same process. Its lines are skipped, because nobody relies on it. */
import type { NodeId } from '../../core/raft/node.js';
import type { SkippedLine, TraceNodeState, TraceStep } from './trace.js';

/**
 * True if a line of an ended life shows more than a killed instance does. Such an instance may still win its election or
 * commit with late replies, but without `boot` it looks like a restart that was not recorded.
 */
export function showsProgress(
  last: TraceNodeState,
  { role = last.role, currentTerm = last.currentTerm, commitIndex = 0 }: Partial<TraceNodeState>,
  hasBoot: boolean,
): boolean {
  const mayLead = last.role === 'leader' || (hasBoot && last.role === 'candidate');
  if (role === 'leader' && (!mayLead || currentTerm !== last.currentTerm)) return true;
  return !hasBoot && commitIndex > (last.commitIndex ?? 0);
}

/** Skips the steps that a life records once the next life of its server has begun. The steps belong to one cluster. */
export function withoutReplacedLives(all: readonly TraceStep[]): {
  readonly steps: readonly TraceStep[];
  readonly skipped: readonly SkippedLine[];
} {
  const steps: TraceStep[] = [];
  const skipped: SkippedLine[] = [];
  /** The position of each life's last step that is kept. */
  const ends = new Map<string, number>();
  const current = new Map<NodeId, string>();
  const serving = new Set<string>();
  const rivals = new Set<string>();
  for (const step of all) {
    const { node, incarnation, event, place, state } = step;
    const end = ends.get(incarnation);
    if (end === undefined || current.get(node) === incarnation) {
      current.set(node, incarnation);
      ends.set(incarnation, steps.push(step) - 1);
      if (event === 'request') serving.add(incarnation);
      continue;
    }
    const isActive = showsProgress(steps[end]!.state, state, step.hasBoot === true);
    skipped.push({ ...place, node, doubt: isActive ? 'life' : null });
    if (isActive || (event === 'request' && serving.has(current.get(node)!)))
      rivals.add(incarnation);
  }
  for (const incarnation of rivals) {
    const end = ends.get(incarnation)!;
    steps[end] = { ...steps[end]!, keepsRunning: true };
  }
  return { steps, skipped };
}
