import type { NodeId } from '../raft/node.js';

/** The position in a run that its user was looking at. */
export interface SavedPlaybackPosition {
  /** The position of the branch in the run's list. */
  readonly branch: number;
  /** The number of events before the saved position. */
  readonly events: number;
  /** The playhead's time in ms, which can be fractional between events. */
  readonly time: number;
  /** Simulated ms per real ms. */
  readonly speed: number;
  readonly selected: NodeId | null;
  /** The number of the stop to show, if several share this moment. The start is 0. */
  readonly stop?: number | undefined;
}
