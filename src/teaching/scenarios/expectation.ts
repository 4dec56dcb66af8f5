import type { Moment } from '../../core/history/moment.js';
import { isNextEventPast, type RunPoint } from '../../core/history/run-point.js';
import { countFactsForClaim, claimHolds, type RunClaim } from './claim.js';

/** The time of an expectation: exactly one of these. In ms since the run began. */
export type ExpectationTiming =
  /** At this time, after all its events. Only the claims of a stop can name one of those events. */
  | RunPoint
  /** At some moment up to this time. */
  | { readonly by: number }
  /** At no moment up to this time. */
  | { readonly never: number }
  /** At some moment after the previous expectation was met. */
  | { readonly next: true };

export type Expectation = ExpectationTiming & RunClaim;

/** A goal of a built-in challenge that no claim can express. `before` is the moment before the event. */
export interface GoalInCode {
  readonly next: true;
  readonly isReached: (moment: Moment, before: Moment) => boolean;
}

export type Goal = Expectation | GoalInCode;

/** The status of an expectation. `met` and `missed` are final. */
export interface ExpectationStatus {
  readonly is: 'open' | 'met' | 'missed';
  /** Number of counted events so far. */
  readonly count: number;
  /** The number and time (ms) of the event that decided it. */
  readonly event: number | null;
  readonly at: number | null;
}

/** The status of each expectation, in order. */
export type ExpectationStatuses = readonly ExpectationStatus[];

const OPEN: ExpectationStatus = { is: 'open', count: 0, event: null, at: null };

/** The status at the first moment of a run. */
export function initialExpectationStatuses(
  expectations: readonly Goal[],
  first: Moment,
): ExpectationStatuses {
  return mapWithPrevious(expectations, (expectation, previous) =>
    applyMoment(expectation, OPEN, previous, first, first),
  );
}

/** The status after another event; the same object if nothing changed. */
export function updateExpectationStatuses(
  expectations: readonly Goal[],
  statuses: ExpectationStatuses,
  last: Moment,
  moment: Moment,
): ExpectationStatuses {
  const next = mapWithPrevious(expectations, (expectation, previous, i) => {
    const status = statuses[i] as ExpectationStatus;
    if (status.is !== 'open') return status;
    const open = applyElapsedTime(expectation, status, last, moment.world.time);
    return open.is === 'open' ? applyMoment(expectation, open, previous, last, moment) : open;
  });
  return next.every((status, i) => status === statuses[i]) ? statuses : next;
}

/** The status at the end of a run, at a time in ms; `last` is its last moment. */
export function finalizeExpectationStatuses(
  expectations: readonly Goal[],
  statuses: ExpectationStatuses,
  last: Moment,
  time: number,
): ExpectationStatuses {
  return expectations.map((expectation, i) => {
    const status = statuses[i] as ExpectationStatus;
    if (status.is !== 'open') return status;
    return 'next' in expectation
      ? decide(status, 'missed', last)
      : applyElapsedTime(expectation, status, last, time + 1);
  });
}

/** The latest time in ms at which an expectation is decided; 0 if there is none. */
export function expectationDeadline(when: ExpectationTiming): number {
  if ('at' in when) return when.at;
  if ('by' in when) return when.by;
  return 'never' in when ? when.never : 0;
}

/** Maps expectations to statuses, passing each callback the previous expectation's new status. */
function mapWithPrevious(
  expectations: readonly Goal[],
  statusOf: (
    expectation: Goal,
    previous: ExpectationStatus | undefined,
    i: number,
  ) => ExpectationStatus,
): ExpectationStatuses {
  const all: ExpectationStatus[] = [];
  for (const expectation of expectations) {
    all.push(statusOf(expectation, all.at(-1), all.length));
  }
  return all;
}

/** Updates an undecided expectation for a moment before its deadline. */
function applyMoment(
  expectation: Goal,
  status: ExpectationStatus,
  previous: ExpectationStatus | undefined,
  last: Moment,
  moment: Moment,
): ExpectationStatus {
  if ('isReached' in expectation) {
    const isMet = previous?.is !== 'open' && expectation.isReached(moment, last);
    return isMet ? decide(status, 'met', moment) : status;
  }
  const count = status.count + countFactsForClaim(expectation, moment.world.event.facts);
  const counted = count === status.count ? status : { ...status, count };
  const isEarly = 'at' in expectation || ('next' in expectation && previous?.is === 'open');
  if (isEarly || !claimHolds(expectation, moment, count)) return counted;
  return decide(counted, 'never' in expectation ? 'missed' : 'met', moment);
}

/** Decides a pending expectation if its deadline has passed between the `last` event and `now`. */
function applyElapsedTime(
  expectation: Goal,
  status: ExpectationStatus,
  last: Moment,
  now: number,
): ExpectationStatus {
  const deadline = 'at' in expectation ? expectation : { at: expectationDeadline(expectation) };
  if ('next' in expectation || !isNextEventPast(deadline, last.world, now)) return status;
  if ('by' in expectation) return decide(status, 'missed', last);
  const isMet = 'never' in expectation || claimHolds(expectation, last, status.count);
  return decide(status, isMet ? 'met' : 'missed', last);
}

function decide(
  status: ExpectationStatus,
  is: 'met' | 'missed',
  { world }: Moment,
): ExpectationStatus {
  return { ...status, is, event: world.events, at: world.time };
}
