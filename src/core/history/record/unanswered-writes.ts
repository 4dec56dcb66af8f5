/*
 * Follows the writes whose clients got no answer. Such a write can be committed before or after its client stops waiting,
 * and a frozen leader can even store it afterwards.
 */
import { PersistentList } from '../../util/persistent-list.js';
import type { EventTime } from '../event-age.js';
import { isWriteCall, statusOfCall, type EndedCall, type EntryPlace } from './client-calls.js';
import type { EventContext } from './event-context.js';
import { resultOfEntry, type WriteResult } from './write-outcomes.js';

interface StoredCall {
  readonly call: EndedCall;
  readonly entry: EntryPlace;
}

/** What became of a write without an answer. Its time is the later of the call's end and the deciding commit. */
export interface UnansweredResult extends EventTime, StoredCall {
  readonly result: WriteResult;
  /** The number of committed ones up to here, so that a headline can count any range at once. */
  readonly committedSoFar: number;
}

export interface UnansweredWrites {
  /** Those that the current cluster has stored. Logs are committed in order, so only the first open one is watched. */
  readonly stored: PersistentList<StoredCall>;
  /** The position of the first one that is neither committed nor lost. */
  readonly openFrom: number;
  readonly results: PersistentList<UnansweredResult>;
}

export const NO_UNANSWERED_WRITES: UnansweredWrites = {
  stored: PersistentList.empty,
  openFrom: 1,
  results: PersistentList.empty,
};

export function updateUnansweredWrites(
  known: UnansweredWrites,
  context: EventContext,
  now: EventTime,
): UnansweredWrites {
  let { stored, openFrom, results } = known;
  for (const one of listNewlyStored(context, now))
    if (isWriteCall(one.call) && statusOfCall(one.call) === 'unanswered')
      stored = stored.append(one);
  for (; openFrom <= stored.length; openFrom++) {
    const result = resultOfEntry(stored.at(openFrom).entry, context.safety);
    if (result === null) break;
    const committedSoFar =
      (results.last()?.committedSoFar ?? 0) + Number(result === 'committed-write');
    results = results.append({ ...now, ...stored.at(openFrom), result, committedSoFar });
  }
  return stored === known.stored && results === known.results
    ? known
    : { stored, openFrom, results };
}

/** Lists the calls that have just ended with an entry, and one whose first entry comes after its end. */
function listNewlyStored(
  { calls, storedCommand: stored }: EventContext,
  now: EventTime,
): readonly StoredCall[] {
  const { ended, clusterStart } = calls;
  const found: StoredCall[] = [];
  for (let i = ended.length; i >= clusterStart && ended.at(i).end.event === now.event; i--) {
    const call = ended.at(i);
    if (call.entry !== null) found.unshift({ call, entry: call.entry });
  }
  // Search from the end, because the stored call is nearly always the latest.
  if (stored === null || calls.open.findLast(({ request }) => request.call === stored.call))
    return found;
  // Ids grow with time, so the stored call has ended after any call with a lower id was sent.
  let sentAfter = 0;
  for (let i = ended.length; i >= clusterStart && ended.at(i).end.event >= sentAfter; i--) {
    const call = ended.at(i);
    if (call.request.call < stored.call) sentAfter = Math.max(sentAfter, call.event);
    if (call.request.call === stored.call && call.entry === null)
      return [...found, { call, entry: stored.entry }];
  }
  return found;
}
