import { binarySearch } from '../util/binary-search.js';
import type { Moment, TimedFact } from './moment.js';
import { SLOT_LENGTH } from './run-axis.js';

/**
 * Returns how long ago an event happened, in ms. The clock stands still while the user delivers messages by hand, so
 * each such delivery counts as long as its slot on the axis. Use this function to decide whether something is recent.
 */
export function ageOf(
  { at, event }: Pick<TimedFact, 'at' | 'event'>,
  { world, deliveries }: Pick<Moment, 'world' | 'deliveries'>,
  now = world.time,
): number {
  const countUpTo = (last: number): number =>
    binarySearch(0, deliveries.length, (i) => deliveries.at(i + 1) > last);
  return now - at + SLOT_LENGTH * (countUpTo(world.events) - countUpTo(event));
}

/** Returns the number of the last event that later deliveries by hand have made at least `ms` old, or 0. */
export function lastEventAgedByHand(
  { deliveries }: Pick<Moment, 'deliveries'>,
  ms: number,
): number {
  const older = deliveries.length - Math.ceil(ms / SLOT_LENGTH);
  return older > 0 ? deliveries.at(older) : 0;
}
