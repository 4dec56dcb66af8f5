import type { TimedCommand } from '../simulation/command.js';
import type { Moment } from './moment.js';

/** A user's command, and the number of events before it. */
export interface UserCommandAtEvent {
  readonly after: number;
  readonly timed: TimedCommand;
}

/**
 * One branch of a run. Its first `fork` events are shared with its parent. `actions` contains all commands that lead to
 * its end, including the parent's before the fork, earliest first.
 */
export interface Branch {
  readonly id: number;
  readonly name: string | null;
  readonly parent: number | null;
  readonly fork: number;
  /**
   * The time in ms at which the branch leaves its parent: the time of the command that started the branch, or else of
   * the last shared event. It is 0 for the first branch.
   */
  readonly forkAt: number;
  readonly actions: readonly UserCommandAtEvent[];
  /** The newest moment so far. */
  readonly tip: Moment;
}

/** A sequence of moments: a simulated `Run`, or live processes. Times in ms. */
export interface RunSource {
  /** All branches. A live cluster has only one. */
  readonly branches: readonly Branch[];
  branch(id: number): Branch;
  /** The moment after a number of events, or the first one still available. Throws a RangeError past the end. */
  at(id: number, events: number): Moment;
  /** Returns the last moment at or before a time, or the branch's newest moment if it ends earlier. */
  atTime(id: number, time: number): Moment;
  /** The time of the next moment; Infinity if none is known. */
  nextAt(id: number, moment: Moment): number;
  /** Returns the next moment, or `moment` itself if none is known. */
  next(id: number, moment: Moment): Moment;
}
