/* Measures what a time without a working leader has cost the clients, while they send automatic requests. */
import type { PersistentList } from '../../util/persistent-list.js';
import { durationBetween, type EventTime } from '../event-age.js';
import type { TimedFact } from '../timed-fact.js';
import { isWriteCall, statusOfCall, type EndedCall } from './client-calls.js';
import type { EventContext } from './event-context.js';
import { itemsSince, countUpTo } from './latest-items.js';
import { keyReadBy } from '../read-results.js';
import type { LeaderlessPeriod } from './leaderless-periods.js';

/** The time from the last answer to a write before a period without a working leader, to the first answer after it. */
export interface WriteOutage extends EventTime {
  /** The last answer before. The outage's own time is that of its end. */
  readonly from: EventTime;
  /** The number of writes that were refused meanwhile. */
  readonly refused: number;
}

const isAnsweredWrite = (call: EndedCall): boolean =>
  statusOfCall(call) === 'answered' && isWriteCall(call);

/** Returns the outage that the present event ends. There is none if no write has noticed the missing leader. */
export function findEndedOutage(
  actions: PersistentList<TimedFact>,
  leaderless: PersistentList<LeaderlessPeriod>,
  { before, calls, deliveries }: EventContext,
  now: EventTime,
): WriteOutage | null {
  const { ended, clusterStart, unsent, open } = calls;
  // The next leader can be lost before the first answer has reached its client.
  const recovery = leaderless.last()?.end ?? leaderless.slice(leaderless.length - 1)[0]?.end;
  if (before.stream === null || recovery == null || ended.last()?.end.event !== now.event)
    return null;
  let position = ended.length;
  while (position >= clusterStart && ended.at(position).end.event === now.event) position--;
  const answer = ended.slice(position + 1).find(isAnsweredWrite);
  if (answer === undefined) return null;
  while (position >= clusterStart && !isAnsweredWrite(ended.at(position))) position--;
  if (position < clusterStart || ended.at(position).end.event >= recovery.event) return null;
  const { at, event } = ended.at(position).end;
  const from = { at, event };
  const wasInterrupted = itemsSince(actions, event).some(({ fact }) => fact.kind === 'stream-set');
  if (wasInterrupted || durationBetween(from, now, deliveries) === null) return null;

  const failed = ended
    .slice(position + 1)
    .filter((one) => one.end.event > event && isWriteCall(one) && !isAnsweredWrite(one));
  const firstUnsent = countUpTo(unsent, event) + 1;
  const refused =
    failed.filter((one) => statusOfCall(one) === 'refused').length +
    unsent.slice(firstUnsent).filter(({ command }) => keyReadBy(command) === null).length;
  const wasDelayed = [answer, ...open].some((one) => one.event < recovery.event);
  return refused + failed.length > 0 || wasDelayed ? { ...now, from, refused } : null;
}
