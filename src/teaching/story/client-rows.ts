/* Story's rows for what the clients have experienced. Like the rows of outcomes, they are not main events. */
import { countUpTo } from '../../core/history/record/latest-items.js';
import { group } from 'd3-array';
import { durationBetween, type EventTime } from '../../core/history/event-age.js';
import type { Moment } from '../../core/history/moment.js';
import type { WriteOutage } from '../../core/history/record/write-outages.js';
import type { WriteResult } from '../../core/history/record/write-outcomes.js';
import { binarySearch } from '../../core/util/binary-search.js';
import {
  findCallSentIn,
  statusOfAnswer,
  statusOfCall,
  type RequestStatus,
  type ClientCall,
  type ClientCalls,
} from '../../core/history/record/client-calls.js';
import { areCommitsSafe } from '../explain/entry-status.js';
import type { StoryEvent } from '../scenarios/story-items.js';
import type { MainRow } from './outcome-rows.js';

/** A row has the time of the last event that it tells. */
export type ClientRow = EventTime & { readonly kind: 'clients' } & (
    | { readonly about: 'leaderless'; readonly ms: number }
    | { readonly about: 'outage'; readonly ms: number; readonly refused: number }
    | { readonly about: 'no-leader'; readonly count: number }
    /** Writes without an answer. `command` is that of the last. */
    | { readonly about: WriteResult; readonly count: number; readonly command: string }
  );

/** How a request has ended, and how long its client has waited. `ms` is null if that is not known. */
export interface RequestEnd {
  readonly status: Exclude<RequestStatus, 'open'>;
  readonly ms: number | null;
}

/**
 * Returns the end of the request that a row stands for, or null if it has not ended by a moment. A row of several commits
 * has replaced the rows of their requests, and stands for the last that it has answered.
 */
export function findRequestEnd(
  { record: { calls }, deliveries }: Moment,
  { kind, event }: Pick<StoryEvent, 'kind' | 'event'>,
): RequestEnd | null {
  const call = kind === 'commit' ? findCallAnsweredIn(calls, event) : findCallSentIn(calls, event);
  const status = statusOfAnswer(call?.end?.answer);
  if (call?.end == null || status === 'open') return null;
  return { status, ms: durationBetween(call, call.end, deliveries) };
}

function findCallAnsweredIn({ ended }: ClientCalls, event: number): ClientCall | undefined {
  const count = binarySearch(0, ended.length, (i) => ended.at(i + 1).end.event > event);
  const [call] = ended.slice(count, count);
  return call?.end.event === event && statusOfCall(call) === 'answered' ? call : undefined;
}

/** Inserts the clients' rows among others. A write that such a row calls committed is left out of the plain row. */
export function withClientRows(
  rows: readonly MainRow[],
  moment: Moment,
): readonly (MainRow | ClientRow)[] {
  const added = listClientRows(moment);
  const named = new Set(
    added.flatMap((row) =>
      row.about === 'committed-write' && row.count === 1 ? `${row.event} ${row.command}` : [],
    ),
  );
  const others = rows.flatMap((row): MainRow | [] => {
    if (row.kind !== 'committed-write') return row;
    const writes = row.writes.filter(({ command }) => !named.has(`${row.event} ${command}`));
    if (writes.length === row.writes.length) return row;
    return writes.length === 0 ? [] : { ...row, writes };
  });
  return [...others, ...added].toSorted((a, b) => a.event - b.event);
}

export const listClientRows = (moment: Moment): readonly ClientRow[] => [
  ...listRefusalRows(moment),
  ...listLeaderlessRows(moment),
  ...listUnansweredRows(moment),
  ...Array.from(moment.record.outages, outageRow),
];

const outageRow = ({ at, event, from, refused }: WriteOutage): ClientRow => ({
  kind: 'clients',
  about: 'outage',
  at,
  event,
  ms: at - from.at,
  refused,
});

/** Nobody sees the instant at which a real leader loses its majority, so observed runs have no such rows. */
function listLeaderlessRows({ record, deliveries, isObserved }: Moment): readonly ClientRow[] {
  if (isObserved) return [];
  const clusterStarts = [...record.actions].filter(({ fact }) => fact.kind === 'cluster-begun');
  return [...record.leaderless].flatMap(({ start, end }): ClientRow | [] => {
    if (start === null || end === null) return [];
    const ms = durationBetween(start, end, deliveries);
    if (!ms || clusterStarts.some(({ event }) => start.event <= event && event <= end.event))
      return [];
    return { kind: 'clients', about: 'leaderless', at: end.at, event: end.event, ms };
  });
}

/** The requests that found no leader share a row for each period. Without automatic ones, each has its action's row. */
function listRefusalRows({ record: { calls, leaderless } }: Moment): readonly ClientRow[] {
  const { unsent } = calls;
  const ends = [...leaderless].map(({ end }) =>
    end ? countUpTo(unsent, end.event) : unsent.length,
  );
  return ends.flatMap((last, i): ClientRow | [] => {
    const earlier = ends[i - 1] ?? 0;
    let automatic = last;
    while (automatic > earlier && !unsent.at(automatic).isAutomatic) automatic--;
    if (automatic === earlier) return [];
    const { at, event } = unsent.at(last);
    return { kind: 'clients', about: 'no-leader', at, event, count: last - earlier };
  });
}

/** Equal results between two actions share a row. The loss of a user's write has the row of its outcome instead. */
function listUnansweredRows(moment: Moment): readonly ClientRow[] {
  const { unanswered, actions } = moment.record;
  if (!areCommitsSafe(moment)) return [];
  const listed = [...unanswered.results].filter(
    ({ call, result }) => call.isAutomatic || result === 'committed-write',
  );
  const groups = group(listed, (one) => `${countUpTo(actions, one.event)} ${one.result}`);
  return Array.from(groups.values(), (results) => {
    const { at, event, result, call } = results.at(-1)!;
    const { command } = call.request;
    return { kind: 'clients', about: result, at, event, count: results.length, command };
  });
}
