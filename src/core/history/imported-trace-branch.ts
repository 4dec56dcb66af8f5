import type { Moment } from './moment.js';

/** Parts of a run that can be unknown: fields of Figure 2, and the safety check. */
export type PossiblyUnknownField =
  | 'currentTerm'
  | 'votedFor'
  | 'log'
  | 'commitIndex'
  | 'lastApplied'
  | 'nextIndex'
  | 'matchIndex'
  | 'promises';

/** The first branch of a recorded run, which is not simulated. On other branches, correct Raft continues from it. */
export interface ImportedTraceBranch {
  /** The initial moment. */
  readonly first: Moment;
  /** The next moment; null after the last. */
  readonly after: (moment: Moment) => Moment | null;
  /** The time at which the recording ends, in ms. */
  readonly end: number;
  /**
   * Converts a recorded moment into one from which the simulation can continue. Unknown timers start at `at`, in ms.
   */
  readonly toResumable: (moment: Moment, at: number) => Moment;
  /** The fields that the recording lacks. Their values in the moments are meaningless. */
  readonly unknownFields: ReadonlySet<PossiblyUnknownField>;
}

export const NO_UNKNOWN_FIELDS: ReadonlySet<PossiblyUnknownField> = new Set();
