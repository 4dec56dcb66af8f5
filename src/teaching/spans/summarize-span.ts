/*
 * Every move through a run covers a span of events: a step, one delivery, Deliver all, or a jump. `summarizeSpan`
 * chooses the span's one subject. The headline's title and reason, the highlight with its verdicts,
 * the emphasised messages, the announcement and the captions of pictures all take it from there, so they cannot disagree.
 */
import { factPriority } from '../../core/history/fact-priority.js';
import { exchangeIdOfEvent } from '../../core/history/event-exchange-id.js';
import { isAtViolation } from '../../core/history/moment.js';
import { isRefusedVote } from '../../core/history/news.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findExchangeOfEvent } from '../explain/find-exchange-of-event.js';
import { findSettledFailure, type FailedElection } from '../explain/failed-election.js';
import { candidatesOf } from '../../core/history/record/term-outcomes.js';
import { mainFactOf } from '../explain/main-fact.js';
import { findMinorityOf, findObstacle, type Obstacle } from './obstacle.js';
import { isBookkeeping, isMajorChange, listSpanChanges, type SpanChange } from './span-changes.js';
import { includesEvent } from '../annotations/same-event.js';

export interface SpanSummary {
  /** The span's events, oldest first. */
  readonly events: readonly RunEvent[];
  /** What the span is about, or null if several messages brought no news. */
  readonly subject: SpanSubject | null;
  /** What the servers did apart from the subject, in the order in which it happened. The picture shows it, and screen readers hear it. */
  readonly otherChanges: readonly SpanChange[];
  readonly obstacle: Obstacle | null;
}

/** A span's outcome if it has one, or else the decision that matters most, with every server that made it. */
export interface SpanSubject {
  /** The events that belong to the subject, oldest first. The last one is the main event. */
  readonly events: readonly RunEvent[];
  /**
   * The decision, if it was made in several events. Votes have one change for each candidate. The list is empty if the
   * subject is a single event or a failed election.
   */
  readonly changes: readonly SpanChange[];
  /** The failed election whose tallies became final in the span, if that is the subject. */
  readonly failure: FailedElection | null;
}

/** Summarizes consecutive events of a run. */
export function summarizeSpan(events: readonly RunEvent[]): SpanSummary {
  const changes = listSpanChanges(events);
  const subject = chooseSubject(events, changes);
  const end = events.at(-1)?.after;
  return {
    events,
    subject,
    otherChanges: subject === null ? [] : listOtherChanges(subject, changes),
    obstacle:
      end && subject?.failure?.kind === 'lost-election'
        ? findMinorityOf(end, subject.failure.candidate)
        : findLatestObstacle(subject?.events ?? events),
  };
}

function chooseSubject(
  events: readonly RunEvent[],
  changes: readonly SpanChange[],
): SpanSubject | null {
  const violation = events.find(({ moment }) => isAtViolation(moment));
  if (violation !== undefined) return subjectOfEvent(violation);
  // A win implies that the rivals have lost.
  const hasWinner = changes.some(({ fact }) => fact.kind === 'became-leader');
  const failed = hasWinner ? null : findFailedElection(events);
  if (failed !== null) return failed;
  const misbehaviour = events.find(isNewMisbehaviour);
  if (misbehaviour !== undefined) return subjectOfEvent(misbehaviour);
  const main = mainChangeOf(changes);
  if (main === undefined) return subjectOfRoutine(events);
  const decision = changes.filter((change) => change === main || areRivalVotes(change, main));
  const own = events.filter((event) =>
    decision.some((change) => includesEvent(change.events, event)),
  );
  return { events: own, changes: own.length > 1 ? decision : [], failure: null };
}

const subjectOfEvent = (event: RunEvent): SpanSubject => ({
  events: [event],
  changes: [],
  failure: null,
});

/** True if an edited rule changed the event for the first time, or a bug crashed a server. */
const isNewMisbehaviour = ({ moment, fact }: RunEvent): boolean =>
  moment.deviations.current?.isRepeat === false || fact.kind === 'panicked';

const lastEventOf = ({ events }: SpanChange): number =>
  Math.max(...events.map(({ after }) => after.events));

/** Returns the change with the highest rank. Of equal changes, it prefers one that was made more often, or a later one. */
const mainChangeOf = (changes: readonly SpanChange[]): SpanChange | undefined =>
  changes
    .toSorted(
      (a, b) =>
        a.rank - b.rank || a.facts.length - b.facts.length || lastEventOf(a) - lastEventOf(b),
    )
    .at(-1);

const areRivalVotes = ({ fact: a, rank }: SpanChange, { fact: b, ...other }: SpanChange): boolean =>
  a.kind === 'vote-granted' && b.kind === a.kind && a.term === b.term && rank === other.rank;

/** Returns the subject of events without news, if they concern one message or an edited rule has changed one. */
function subjectOfRoutine(events: readonly RunEvent[]): SpanSubject | null {
  // A message to a crashed server takes two events, because its sender gets an error.
  const messages = new Set(events.map(({ after }) => exchangeIdOfEvent(after.event)));
  const event =
    messages.size > 1
      ? events.findLast(({ moment }) => moment.deviations.current !== null)
      : events.toSorted((a, b) => factPriority(a.fact) - factPriority(b.fact)).at(-1);
  return event === undefined ? null : subjectOfEvent(event);
}

/**
 * Finds the election whose failure became final in some events. Its own events are those in which a candidate counted a
 * reply. A lost election also has the refusals that caused it, whereas no single refusal causes a split.
 */
function findFailedElection(events: readonly RunEvent[]): SpanSubject | null {
  const [first, last] = [events[0], events.at(-1)];
  if (first === undefined || last === undefined) return null;
  if (exchangeIdOfEvent(last.after.event) === null) return null;
  const failure = findSettledFailure(first.before, last.moment);
  if (failure === null) return null;
  const ofCandidates = events.filter(({ before, after }) =>
    candidatesOf(failure).includes(findExchangeOfEvent(before, after)?.from ?? ''),
  );
  const own = ofCandidates.filter(
    ({ fact }) =>
      (fact.kind === 'vote-counted' || (failure.kind === 'lost-election' && isRefusedVote(fact))) &&
      fact.term === failure.term,
  );
  return { events: own.length > 0 ? own : [ofCandidates.at(-1) ?? last], changes: [], failure };
}

function listOtherChanges(
  subject: SpanSubject,
  changes: readonly SpanChange[],
): readonly SpanChange[] {
  const isSingle = subject.changes.length === 0 && subject.failure === null;
  const main = isSingle ? mainFactOf(subject.events[0]!.after.event.facts) : undefined;
  const others = changes.filter(
    (change) => !subject.changes.includes(change) && !change.facts.every((fact) => fact === main),
  );
  const hasMajorNews = subject.failure !== null || changes.some(isMajorChange);
  return hasMajorNews ? others.filter((change) => !isBookkeeping(change)) : others;
}

function findLatestObstacle(events: readonly RunEvent[]): Obstacle | null {
  for (const event of events.toReversed()) {
    const obstacle = findObstacle(event);
    if (obstacle !== null) return obstacle;
  }
  return null;
}
