import type { Entry, NodeId } from '../../core/raft/node.js';
import type { PAPER_SAFETY_PROPERTIES, SafetyViolation } from '../../core/safety/check-safety.js';
import type { TraceStep } from '../traces/trace.js';

/** A safety property of Figure 3, or one vote per server and term. */
export type JudgedProperty = (typeof PAPER_SAFETY_PROPERTIES)[number] | 'one-vote';

/** A safety property that a trace breaks, with the evidence. */
export interface TraceViolation extends Pick<SafetyViolation, 'earlierLog'> {
  readonly property: JudgedProperty;
  /** The step that breaks the property. */
  readonly step: TraceStep;
  /** The step that it contradicts, if there is one. */
  readonly earlierStep: TraceStep | null;
  readonly nodes: readonly NodeId[];
  readonly term: number;
  /** The log index; null if there is none. */
  readonly index: number | null;
  /** The first node's entry at the index, or null if it has none. `otherEntry` is the other node's. */
  readonly entry: Entry | null;
  readonly otherEntry: Entry | null;
}
