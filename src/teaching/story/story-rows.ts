/*
 * Assembles the rows of Main events. A long run has tens of thousands, of which the panel shows about a hundred, so the
 * rows long before the playhead are not built.
 */
import type { EventTime } from '../../core/history/event-age.js';
import type { Moment } from '../../core/history/moment.js';
import type { RunOutcome } from '../../core/history/record/outcome-types.js';
import { binarySearch } from '../../core/util/binary-search.js';
import { PersistentList } from '../../core/util/persistent-list.js';
import { countUpTo } from '../../core/history/record/latest-items.js';
import type { StoryEvent } from '../scenarios/story-items.js';
import { withActionRows } from './action-rows.js';
import { withClientRows, type ClientRow } from './client-rows.js';
import { withOutcomeRows, type MainRow } from './outcome-rows.js';

/** The built rows begin between one and two times this many main events before the first that is shown. */
const MARGIN_EVENTS = 256;

/**
 * Returns the event after which rows are built, or 0 for all. They begin with an action, because few rows are merged
 * across one. `shownRows` is the number of rows that are shown before the playhead, which is at the event `now`.
 */
export function findRowsStart(
  events: readonly StoryEvent[],
  { record: { actions } }: Moment,
  now: number,
  shownRows: number,
): number {
  const reached = binarySearch(0, events.length, (i) => events[i]!.event > now);
  const margins = Math.floor((reached - shownRows) / MARGIN_EVENTS) - 1;
  if (margins <= 0) return 0;
  const earlier = countUpTo(actions, events[margins * MARGIN_EVENTS]!.event);
  return earlier === 0 ? 0 : actions.at(earlier).event - 1;
}

/** Lists the rows after the event `start`, oldest first. Outcomes that no step has told yet are `unannounced`. */
export function listRowsAfter(
  events: readonly StoryEvent[],
  moment: Moment,
  start = 0,
  unannounced: readonly RunOutcome[] = [],
): readonly (MainRow | ClientRow)[] {
  const recent = withRecordAfter(moment, start);
  const main = withOutcomeRows(
    events.slice(binarySearch(0, events.length, (i) => events[i]!.event > start)),
    [...recent.record.outcomes].filter((outcome) => !unannounced.includes(outcome)),
  );
  if (main.length === 0) return main;
  return withClientRows(withActionRows(main, recent), recent).filter(({ event }) => event > start);
}

/** Drops the record's older items. It keeps the last earlier period without a leader, from which the next is measured. */
function withRecordAfter(moment: Moment, start: number): Moment {
  if (start === 0) return moment;
  const { actions, leaderless, outages, outcomes, unanswered } = moment.record;
  const ended = binarySearch(
    0,
    leaderless.length,
    (i) => (leaderless.at(i + 1).end?.event ?? Infinity) > start,
  );
  const periods = leaderless.slice(ended);
  const record = {
    ...moment.record,
    actions: itemsAfter(actions, Math.min(start, (periods[0]?.start?.event ?? 1) - 1)),
    leaderless: PersistentList.of(periods),
    outages: itemsAfter(outages, start),
    outcomes: itemsAfter(outcomes, start),
    unanswered: { ...unanswered, results: itemsAfter(unanswered.results, start) },
  };
  return { ...moment, record };
}

const itemsAfter = <Item extends EventTime>(
  items: PersistentList<Item>,
  event: number,
): PersistentList<Item> => PersistentList.of(items.slice(countUpTo(items, event) + 1));
