/* Removes the drafted stops whose page would say the same as the next page, or as an earlier one. */
import { ageOf } from '../../core/history/event-age.js';
import type { Moment } from '../../core/history/moment.js';
import type { RunOutcome } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import type { Fact } from '../../core/simulation/facts.js';
import { QUICK_REPEAT_MS } from '../episodes/latest-action.js';
import type { StopExplanation } from '../scenarios/scenario-stops.js';

export interface DraftedStop {
  readonly moment: Moment;
  readonly explains: StopExplanation;
  /** The kinds of decision in its event. */
  readonly kinds: readonly string[];
  /** A `first` stop has the first decision of a kind. A `staged` one is a delivery by hand, or the end of a trail. */
  readonly reason: 'action' | 'outcome' | 'first' | 'staged' | 'requested';
}

/** Returns the values in which the decisions of two servers must agree, so that one sentence can describe both. */
function valuesOf(fact: Fact): readonly unknown[] {
  switch (fact.kind) {
    case 'vote-granted':
      return [fact.candidate, fact.term];
    case 'vote-refused':
      return [fact.term, fact.reason !== 'already-voted' && fact.candidate];
    case 'append-refused':
      return ['prevLogIndex' in fact && fact.prevLogIndex];
    case 'append-accepted':
      return [fact.leader, fact.from, fact.stored];
    case 'next-index-lowered':
      return [fact.follower, fact.nextIndex];
    default:
      return [];
  }
}

const valuesAt = ({ moment }: DraftedStop): string =>
  moment.world.event.facts.flatMap(valuesOf).join();

const showsAllOf = (later: DraftedStop, { kinds }: DraftedStop): boolean =>
  kinds.every((kind) => later.kinds.includes(kind));

/** True if a later stop's event repeats the decisions of an earlier one, soon enough for one page to show both. */
export function areSimilarStops(earlier: DraftedStop, later: DraftedStop): boolean {
  const { time: at, events: event } = earlier.moment.world;
  return (
    showsAllOf(later, earlier) &&
    valuesAt(earlier) === valuesAt(later) &&
    ageOf({ at, event }, later.moment) <= QUICK_REPEAT_MS
  );
}

/** Returns the outcomes of a stop's event. */
export const outcomesAt = ({ moment: { outcomes, world } }: DraftedStop): readonly RunOutcome[] => [
  ...outcomesSince(outcomes, world.events - 1),
];

/** Returns the candidate and the reason, if all that a stop shows is a lost election. */
function lossAt(stop: DraftedStop): string | null {
  const [loss] = outcomesAt(stop);
  return stop.reason === 'outcome' && loss?.kind === 'lost-election'
    ? `${loss.candidate} ${loss.reason}`
    : null;
}

function isRepeatedBy(stop: DraftedStop, next: DraftedStop): boolean {
  if (stop.reason === 'first') return showsAllOf(next, stop);
  if (stop.reason === 'staged') return areSimilarStops(stop, next);
  return lossAt(stop) !== null && lossAt(stop) === lossAt(next);
}

/** True if a stop is a request that a leader has appended, and the next stop commits it. */
function isCommittedBy({ reason, kinds, moment }: DraftedStop, next: DraftedStop): boolean {
  const stored = moment.world.event.facts.find((fact) => fact.kind === 'entry-stored');
  const commit = next.moment.world.event.facts.find((fact) => fact.kind === 'committed');
  return reason === 'action' && kinds.join() === 'entry-stored' && stored?.index === commit?.to;
}

const isPlainCommit = (stop: DraftedStop | undefined): boolean =>
  stop?.reason === 'outcome' &&
  stop.kinds.join() === 'committed' &&
  outcomesAt(stop).every(({ kind }) => kind === 'committed-write');

/** After the first write, consecutive writes that are committed without incident share one stop, at the last commit. */
function withoutLaterWrites(stops: readonly DraftedStop[]): readonly DraftedStop[] {
  const first = stops.findIndex(isPlainCommit);
  const startsPlainWrite = (i: number): boolean =>
    i > first && isPlainCommit(stops[i + 1]) && isCommittedBy(stops[i]!, stops[i + 1]!);
  return stops.filter(
    (_, i) => !startsPlainWrite(i) && !(startsPlainWrite(i - 1) && startsPlainWrite(i + 1)),
  );
}

export const withoutRepeats = (stops: readonly DraftedStop[]): readonly DraftedStop[] =>
  withoutLaterWrites(
    stops.filter((stop, i) => i === stops.length - 1 || !isRepeatedBy(stop, stops[i + 1]!)),
  );
