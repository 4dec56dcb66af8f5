import type { RaftNode } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { Detail, State, Step } from '../traces/trace.js';
import type { Divergence } from './finding.js';
import type { Known } from './known.js';

/** A recorded step next to the step that correct Raft would have taken. */
export interface Case {
  readonly before: Known;
  readonly step: Step;
  /** The recorded state after the step. */
  readonly is: State;
  /** The node before the step. */
  readonly was: RaftNode;
  /** The node after the step, according to correct Raft. */
  readonly should: RaftNode;
  /** The node after the step, as recorded. */
  readonly now: RaftNode;
  /** The fields that occur anywhere in the trace. */
  readonly tells: ReadonlySet<Detail>;
  /** Used to count votes and copies. */
  readonly rules: Rules;
}

/** Compares one aspect with correct Raft; null if there is nothing to report. */
export type Check = (one: Case) => Divergence | null;
