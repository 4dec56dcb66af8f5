import { binarySearch } from '../util/binary-search.js';
import type { PersistentList } from '../util/persistent-list.js';
import type { World } from '../simulation/world.js';

/** The time in ms that one event chosen by hand stands for. It is about as much as a quick message takes by the clock. */
export const MS_PER_EVENT_BY_HAND = 10;

/** A time in ms, and the number of an event. */
export interface EventTime {
  readonly at: number;
  readonly event: number;
}

/** The part of a moment from which ages are measured. */
export interface Present {
  readonly world: World;
  readonly deliveries: PersistentList<number>;
}

/**
 * Returns how long ago an event happened, in ms. The clock stands still while the user delivers messages by hand, so
 * each such delivery counts as long as its slot on the axis. Use this function to decide whether something is recent.
 */
export function ageOf(
  { at, event }: EventTime,
  { world, deliveries }: Present,
  now = world.time,
): number {
  const countUpTo = (last: number): number =>
    binarySearch(0, deliveries.length, (i) => deliveries.at(i + 1) > last);
  return now - at + MS_PER_EVENT_BY_HAND * (countUpTo(world.events) - countUpTo(event));
}

/**
 * Returns the number of the last event that later deliveries by hand have made at least `ms` old, or 0.
 *
 * One millisecond can hold a whole run, so limit any replay of the recent past with this or with a number of events.
 */
export function lastEventAgedByHand(
  { deliveries }: Pick<Present, 'deliveries'>,
  ms: number,
): number {
  const older = deliveries.length - Math.ceil(ms / MS_PER_EVENT_BY_HAND);
  return older > 0 ? deliveries.at(older) : 0;
}
