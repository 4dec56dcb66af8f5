import type { NodeId } from '../../core/raft/node.js';
import type { TraceStep } from '../traces/trace.js';

/**
 * A step that may be wrong, but that the file cannot decide: a `leader` whose term is unknown, or a `restart` in a lower
 * term or a second `vote` where the earlier term or vote may never have been saved.
 */
export interface UncheckedStep {
  readonly what: 'leader' | 'restart' | 'vote';
  readonly step: TraceStep;
}

/** Finds the steps in which a server becomes leader, if no line gives the term of that leadership. */
export function findLeadersWithoutTerm(steps: readonly TraceStep[]): readonly UncheckedStep[] {
  const elections = new Map<NodeId, TraceStep>();
  const unknown = new Set<TraceStep>();
  for (const step of steps) {
    const { node, logged, state } = step;
    if (state.role !== 'leader' || logged?.act === 'leader') elections.delete(node);
    if (state.role !== 'leader') continue;
    const election = elections.get(node) ?? step;
    elections.set(node, election);
    if (state.currentTerm !== undefined) unknown.delete(election);
    else if (election === step) unknown.add(step);
  }
  return [...unknown].map((step) => ({ what: 'leader', step }));
}
