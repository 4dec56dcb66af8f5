import type { World } from '../simulation/world.js';

/** A point in a run, such as a scenario's stop, the end of a lesson's step or the start of a clip. */
export interface RunPoint {
  /** The simulated time in ms. */
  readonly at: number;
  /** The number of the last event to play in that millisecond. If it is missing, all of them play. */
  readonly events?: number | undefined;
}

export const toRunPoint = (point: number | RunPoint): RunPoint =>
  typeof point === 'number' ? { at: point } : point;

/** Returns a point as files write it, which is just its time unless it names an event. */
export const abbreviateRunPoint = ({ at, events }: RunPoint): number | RunPoint =>
  events === undefined ? at : { at, events };

/** Returns a negative number if `a` comes first, a positive number if `b` does, and otherwise 0. */
export const compareRunPoints = (a: RunPoint, b: RunPoint): number =>
  a.at - b.at || (a.events ?? Number.MAX_SAFE_INTEGER) - (b.events ?? Number.MAX_SAFE_INTEGER);

/** Returns whether the event that follows a world comes after a point. `nextAt` is that event's time in ms. */
export const isNextEventPast = (point: RunPoint, { events }: World, nextAt: number): boolean =>
  compareRunPoints({ at: nextAt, events: events + 1 }, point) > 0;
