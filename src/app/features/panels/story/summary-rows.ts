/*
 * Lists the conclusions and cycles of a branch for Story. Finding one takes a replay, so only likely places are searched:
 * the news before an action or a long silence, and the first elections after an action.
 */
import type { ActivePeriod } from '../../../../core/history/activity.js';
import { lookaheadEndOf } from '../../../../core/history/quiet-future.js';
import type { Branch, UserCommandAtEvent } from '../../../../core/history/run-source.js';
import { findCycleSubject, namesCycle } from '../../../../teaching/headline/cycle-subject.js';
import { chooseEventSubject } from '../../../../teaching/headline/step-subject.js';
import type { SubjectAtMoment } from '../../../../teaching/headline/subject.js';
import type { PastMoments } from '../../../../teaching/spans/span-events.js';
import type { MainRow } from '../../../../teaching/story/outcome-rows.js';
import type { ClientRow } from '../../../../teaching/story/client-rows.js';
import { findSummaryStep } from '../../../store/playback/summary-steps.js';
import { conclusionOf } from '../../../../teaching/episodes/episode-types.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { LogRepair } from '../../../../core/history/record/outcome-types.js';

export interface SummaryRow extends SubjectAtMoment {
  readonly kind: 'summary';
  readonly at: number;
  readonly event: number;
  /** The repair that the conclusion tells. Its text has more details. */
  readonly repair?: LogRepair;
}

/** In a long run, only this many of the latest actions and periods get summary rows. */
const MAX_SEARCHED = 200;

/** A cycle is named within this many periods of an action, because each election begins one. */
const PERIODS_UNTIL_CYCLE = 12;

type Rows = readonly SummaryRow[];

const rowsBeforeAction = new WeakMap<UserCommandAtEvent, Rows>();

/**
 * A period's rows end at the event of the next news, which can differ between branches. Earlier news only cuts them
 * short, so an action does not repeat the search that has just looked ahead.
 */
const rowsOfPeriod = new WeakMap<ActivePeriod, { next: number; rows: Rows }>();

function rowsAt(moment: Moment | undefined): Rows {
  if (moment === undefined) return [];
  const subject = findCycleSubject(moment) ?? chooseEventSubject(moment, []);
  return [{ kind: 'summary', at: moment.world.time, event: moment.world.events, subject, moment }];
}

/** An action can continue the period of the news before it, so that period's end does not lead to its conclusion. */
function listRowsBefore(action: UserCommandAtEvent, past: PastMoments): Rows {
  const rows =
    rowsBeforeAction.get(action) ??
    rowsAt(findSummaryStep(past.at(action.after), past)?.moment).filter(
      ({ event }) => event <= action.after,
    );
  rowsBeforeAction.set(action, rows);
  return rows;
}

function listRowsOf(period: ActivePeriod, next: number, past: PastMoments): Rows {
  const known = rowsOfPeriod.get(period);
  if (known !== undefined && known.next >= next)
    return known.rows.filter(({ event }) => event < next);
  const first = past.at(period.firstEvent);
  const rows = [
    ...(namesCycle(first, past) ? rowsAt(first) : []),
    ...rowsAt(findSummaryStep(past.at(period.lastEvent), past)?.moment),
  ];
  rowsOfPeriod.set(period, { next, rows });
  return rows;
}

/** Returns the rows, oldest first. The last one can lie beyond the recorded part of the branch. */
export function listSummaryRows(branch: Branch, past: PastMoments): readonly SummaryRow[] {
  const { world, activity } = branch.tip;
  const actions = branch.actions.slice(-MAX_SEARCHED);
  const periods = activity.periods.slice(activity.periods.length - MAX_SEARCHED);
  const ofPeriods = periods.flatMap((period, i) => {
    const [earlier, next] = [periods[i - PERIODS_UNTIL_CYCLE], periods[i + 1]];
    const isLikely =
      earlier === undefined ||
      next === undefined ||
      next.from > lookaheadEndOf({ ...world, time: period.to }) ||
      actions.some(({ after }) => earlier.firstEvent <= after && after < next.firstEvent);
    return isLikely ? listRowsOf(period, next?.firstEvent ?? Infinity, past) : [];
  });
  const starts = new Set(periods.slice(1).map(({ firstEvent }) => firstEvent));
  const rows = [
    ...actions.flatMap((action) =>
      starts.has(action.after + 1) ? [] : listRowsBefore(action, past),
    ),
    ...ofPeriods,
  ].toSorted((a, b) => a.event - b.event);
  return rows.filter(({ event }, i) => event !== rows[i - 1]?.event);
}

type Row = MainRow | ClientRow | SummaryRow;

/** Inserts summary rows among the others. A repair and its conclusion share a row. */
export function withSummaryRows(
  rows: readonly (MainRow | ClientRow)[],
  summaries: readonly SummaryRow[],
): readonly Row[] {
  const all = [...rows, ...summaries].toSorted((a, b) => a.event - b.event);
  return all.flatMap((row, i): Row | [] => {
    const previous = all[i - 1];
    if (row.kind === 'log-repair' && isCatchUpSummary(all[i + 1])) return [];
    const hasRepair =
      row.kind === 'summary' && previous?.kind === 'log-repair' && isCatchUpSummary(row);
    return hasRepair ? { ...row, repair: previous } : row;
  });
}

function isCatchUpSummary(row: Row | undefined): boolean {
  if (row?.kind !== 'summary' || row.subject.kind !== 'conclusion') return false;
  const result = conclusionOf(row.subject.episode);
  return result.kind === 'still-leads' && result.caughtUp.length > 0;
}
