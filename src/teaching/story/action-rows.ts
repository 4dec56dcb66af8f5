/*
 * Gives every action a row in Story. The main events lack some, such as a forced timeout, and merge a user's write with
 * automatic requests. They cannot change, because they also choose the stops of saved scenarios.
 */
import type { Moment } from '../../core/history/moment.js';
import { isAction, type TimedFact } from '../../core/history/timed-fact.js';
import { isImpossibleAction, positionAfterEvent } from '../explain/recent-facts.js';
import { storyEventOf, type StoryEvent } from '../scenarios/story-items.js';
import { mergeEvents, STORY_LIMITS } from './merge-events.js';
import type { MainRow } from './outcome-rows.js';

/** True for an action of the user or a script. One that could not be carried out has changed nothing. */
const isDeliberate = (timed: TimedFact): boolean =>
  !timed.isAutomatic && isAction(timed) && !isImpossibleAction(timed);

const isActionRow = (row: MainRow): row is StoryEvent => 'fact' in row && isDeliberate(row);

/** Replaces the actions among some rows by all actions of a run. Each comes before the other rows of its event. */
export function withActionRows(rows: readonly MainRow[], moment: Moment): readonly MainRow[] {
  const actions = [...moment.record.actions].filter(isDeliberate).map(storyEventOf);
  const all = [
    ...actions,
    ...listDeliveryRows(moment, actions),
    ...rows.filter((row) => !isActionRow(row)),
  ];
  return countRepeats(all.toSorted((a, b) => a.event - b.event));
}

/** The user's deliveries between two actions share one row, which is placed at the first of them. */
function listDeliveryRows(
  { deliveries, feed }: Moment,
  actions: readonly StoryEvent[],
): readonly StoryEvent[] {
  const series: { readonly first: number; count: number }[] = [];
  let next = 0;
  for (const event of deliveries) {
    const earlier = next;
    while ((actions[next]?.event ?? Infinity) < event) next++;
    const current = series.at(-1);
    if (current !== undefined && next === earlier) current.count++;
    else series.push({ first: event, count: 1 });
  }
  return series.map(({ first, count }) => ({
    ...storyEventOf(feed.at(positionAfterEvent(feed, first - 1))),
    count,
  }));
}

/** Requests may differ in their commands. Other actions count as equal only if they have the same text. */
function areEqualActions(a: MainRow | undefined, b: MainRow): boolean {
  if (a === undefined || !isActionRow(a) || !isActionRow(b)) return false;
  if (a.kind === 'request') return b.kind === a.kind;
  return a.refusedRequest === b.refusedRequest && JSON.stringify(a.fact) === JSON.stringify(b.fact);
}

/** Merges equal actions that follow each other into one row. A few requests keep their rows, which name the commands. */
function countRepeats(rows: readonly MainRow[]): readonly MainRow[] {
  const groups: MainRow[][] = [];
  for (const [i, row] of rows.entries())
    if (areEqualActions(rows[i - 1], row)) groups.at(-1)?.push(row);
    else groups.push([row]);
  return groups.flatMap((group) => {
    const earlier = group.filter(isActionRow);
    const last = earlier.pop();
    const limit = last?.kind === 'request' ? STORY_LIMITS.request! : 2;
    return last === undefined || group.length < limit
      ? group
      : { ...last, ...mergeEvents(earlier, last) };
  });
}
