import type { RaftNode } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { TraceFieldName, TraceNodeState, TraceStep } from '../traces/trace.js';
import type { Divergence } from './finding.js';
import type { KnownTraceNodeState } from './known-trace-node-state.js';

/** A recorded step next to the step that correct Raft would have taken. */
export interface StepComparison {
  readonly before: KnownTraceNodeState;
  readonly step: TraceStep;
  /** The recorded state after the step. */
  readonly recordedState: TraceNodeState;
  /** The node before the step. */
  readonly previous: RaftNode;
  /** The node after the step, according to correct Raft. */
  readonly expected: RaftNode;
  /** The node after the step, as recorded. */
  readonly actual: RaftNode;
  /** The fields that occur anywhere in the trace. */
  readonly recordedFields: ReadonlySet<TraceFieldName>;
  /** The rules used to count votes and replicated entries. */
  readonly rules: Rules;
}

/** Compares one aspect with correct Raft; null if there is nothing to report. */
export type StepCheck = (comparison: StepComparison) => Divergence | null;
