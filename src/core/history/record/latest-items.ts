import type { PersistentList } from '../../util/persistent-list.js';
import { binarySearch } from '../../util/binary-search.js';
import type { EventTime } from '../event-age.js';

/** Keeps the cost of a headline independent of the length of the run. */
export const MAX_ITEMS_READ = 500;

/** Lists the latest items of the events after `afterEvent`, newest first. */
export function itemsSince<Item extends EventTime>(
  list: PersistentList<Item>,
  afterEvent: number,
): readonly Item[] {
  const items: Item[] = [];
  const first = Math.max(1, list.length - MAX_ITEMS_READ);
  for (let i = list.length; i >= first && list.at(i).event > afterEvent; i--)
    items.push(list.at(i));
  return items;
}

/** Counts the items up to and including an event. */
export const countUpTo = (items: PersistentList<EventTime>, event: number): number =>
  binarySearch(0, items.length, (i) => items.at(i + 1).event > event);
