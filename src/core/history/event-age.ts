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
  return now - at + MS_PER_EVENT_BY_HAND * countBetween(deliveries, event, world.events);
}

/** Returns the ms between two events. Returns null if a delivery by hand lies between them, because that skips its delay. */
export const durationBetween = (
  from: EventTime,
  to: EventTime,
  deliveries: Present['deliveries'],
): number | null => (countBetween(deliveries, from.event, to.event) > 0 ? null : to.at - from.at);

function countBetween(events: PersistentList<number>, after: number, last: number): number {
  const countUpTo = (event: number): number =>
    binarySearch(0, events.length, (i) => events.at(i + 1) > event);
  return countUpTo(last) - countUpTo(after);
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
