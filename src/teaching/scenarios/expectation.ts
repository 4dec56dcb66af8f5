import type { Moment } from '../../core/history/moment.js';
import { countedIn, holds, type Claim } from './claim.js';

/** The time of an expectation: exactly one of these. In ms since the run began. */
export type When =
  /** At this time, after all its events. */
  | { readonly at: number }
  /** At some moment up to this time. */
  | { readonly by: number }
  /** At no moment up to this time. */
  | { readonly never: number }
  /** At some moment after the previous expectation was met. */
  | { readonly next: true };

export type Expectation = When & Claim;

/** The status of an expectation. `met` and `missed` are final. */
export interface Standing {
  readonly is: 'open' | 'met' | 'missed';
  /** Number of counted events so far. */
  readonly count: number;
  /** The number and time (ms) of the event that decided it. */
  readonly event: number | null;
  readonly at: number | null;
}

/** The status of each expectation, in order. */
export type Standings = readonly Standing[];

const OPEN: Standing = { is: 'open', count: 0, event: null, at: null };

/** The status at the first moment of a run. */
export function begin(expectations: readonly Expectation[], first: Moment): Standings {
  return each(expectations, (expectation, before) => seen(expectation, OPEN, before, first));
}

/** The status after another event; the same object if nothing changed. */
export function follow(
  expectations: readonly Expectation[],
  standings: Standings,
  last: Moment,
  moment: Moment,
): Standings {
  const next = each(expectations, (expectation, before, i) => {
    const standing = standings[i] as Standing;
    if (standing.is !== 'open') return standing;
    const open = passed(expectation, standing, last, moment.world.time);
    return open.is === 'open' ? seen(expectation, open, before, moment) : open;
  });
  return next.every((standing, i) => standing === standings[i]) ? standings : next;
}

/** The status at the end of a run, at a time in ms; `last` is its last moment. */
export function conclude(
  expectations: readonly Expectation[],
  standings: Standings,
  last: Moment,
  time: number,
): Standings {
  return each(expectations, (expectation, _, i) => {
    const standing = standings[i] as Standing;
    if (standing.is !== 'open') return standing;
    return 'next' in expectation
      ? decided(standing, 'missed', last)
      : passed(expectation, standing, last, time + 1);
  });
}

/** The latest time in ms at which an expectation is decided; 0 if there is none. */
export function dueAt(when: When): number {
  if ('at' in when) return when.at;
  if ('by' in when) return when.by;
  return 'never' in when ? when.never : 0;
}

/** Each status can depend on that of the previous expectation. */
function each(
  expectations: readonly Expectation[],
  standingOf: (expectation: Expectation, before: Standing | undefined, i: number) => Standing,
): Standings {
  const all: Standing[] = [];
  for (const expectation of expectations) {
    all.push(standingOf(expectation, all.at(-1), all.length));
  }
  return all;
}

/** Applies a moment within the deadline to an open expectation. */
function seen(
  expectation: Expectation,
  standing: Standing,
  before: Standing | undefined,
  moment: Moment,
): Standing {
  const count = standing.count + countedIn(expectation, moment.world.event.facts);
  const now = count === standing.count ? standing : { ...standing, count };
  const isEarly = 'at' in expectation || ('next' in expectation && before?.is === 'open');
  if (isEarly || !holds(expectation, moment, count)) return now;
  return decided(now, 'never' in expectation ? 'missed' : 'met', moment);
}

/** Applies time without events since `last` to an open expectation. */
function passed(expectation: Expectation, standing: Standing, last: Moment, now: number): Standing {
  if ('next' in expectation || now <= dueAt(expectation)) return standing;
  if ('by' in expectation) return decided(standing, 'missed', last);
  const isMet = 'never' in expectation || holds(expectation, last, standing.count);
  return decided(standing, isMet ? 'met' : 'missed', last);
}

function decided(standing: Standing, is: 'met' | 'missed', { world }: Moment): Standing {
  return { ...standing, is, event: world.events, at: world.time };
}
