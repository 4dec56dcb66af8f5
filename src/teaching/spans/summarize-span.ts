/*
 * Every move through a run covers a span of events: a step, one delivery, Deliver all, or a jump. `summarizeSpan`
 * decides what matters in a span. The headline, the highlight with its verdicts, the announcement and the captions of
 * pictures all show its result, so they cannot disagree.
 */
import { isRefusedVote } from '../../core/history/news.js';
import { factPriority } from '../../core/history/fact-priority.js';
import { exchangeIdOfEvent } from '../../core/history/event-exchange-id.js';
import { isAtViolation } from '../../core/history/moment.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findExchangeOfEvent } from '../explain/find-exchange-of-event.js';
import {
  candidatesOf,
  findSettledFailure,
  type FailedElection,
} from '../explain/failed-election.js';
import { findMinorityOf, findObstacle, type Obstacle } from './obstacle.js';
import { hasMajorNews, listSpanChanges, type SpanChange } from './span-changes.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { lastLogTerm, type NodeId } from '../../core/raft/node.js';

export interface SpanSummary {
  /** The span's events, oldest first. */
  readonly events: readonly RunEvent[];
  /** What the span is about, or null if several messages brought no news. */
  readonly subject: SpanSubject | null;
  /** What the servers did, in the order in which it happened. The list is empty if the main event says it all. */
  readonly changes: readonly SpanChange[];
  readonly obstacle: Obstacle | null;
  /** The one server that answered a sender differently from the others, and what those did. */
  readonly dissent: Dissent | null;
}

export interface SpanSubject {
  /** The events that belong to the subject. The main event is the last. */
  readonly events: readonly RunEvent[];
  /** The failed election whose tallies became final in the span. */
  readonly failure: FailedElection | null;
}

export interface Dissent {
  readonly exception: SpanChange;
  readonly others: SpanChange;
}

/** Summarizes consecutive events of a run. */
export function summarizeSpan(events: readonly RunEvent[]): SpanSummary {
  const failure = findFailureIn(events);
  const chosen =
    failure === null || events.some(hasMajorNews) ? events : eventsOfFailure(failure, events);
  const changes = chosen.length > 1 ? listSpanChanges(chosen) : [];
  const only = findOnlyEvent(chosen, changes);
  const mainEvents = only === undefined ? (mainChangeOf(changes)?.events ?? []) : [only];
  const relevant = mainEvents.length > 0 ? mainEvents : events;
  const end = events.at(-1)?.after;
  return {
    events,
    subject: mainEvents.length === 0 ? null : { events: mainEvents, failure },
    changes: only === undefined ? changes : [],
    obstacle:
      end && failure?.kind === 'lost-election'
        ? findMinorityOf(end, failure.candidate)
        : findLatestObstacle(relevant),
    dissent: only === undefined ? findDissent(changes) : null,
  };
}

/** Keeps the events in which a request from a failed election's candidate, or its reply, arrived or was lost. */
const eventsOfFailure = (
  failure: FailedElection,
  events: readonly RunEvent[],
): readonly RunEvent[] =>
  events.filter(({ before, after }) =>
    candidatesOf(failure).includes(findExchangeOfEvent(before, after)?.from ?? ''),
  );

function findFailureIn(events: readonly RunEvent[]): FailedElection | null {
  const [first, last] = [events[0], events.at(-1)];
  if (first === undefined || last === undefined || events.some(isViolation)) return null;
  if (exchangeIdOfEvent(last.after.event) === null) return null;
  return findSettledFailure(first.before, last.moment);
}

/** Returns the server whose request a change answers, or null if the change is no answer. */
function askerOf({ fact, refusesSecondVotes }: SpanChange): NodeId | null {
  if (refusesSecondVotes) return null;
  if (fact.kind === 'append-accepted' || fact.kind === 'append-refused') return fact.leader;
  const isVote = fact.kind === 'vote-granted' || fact.kind === 'pre-vote-granted';
  return isVote || isRefusedVote(fact) ? fact.candidate : null;
}

const isRefusal = (
  fact: Fact,
): fact is FactOfKind<'append-refused' | 'vote-refused' | 'pre-vote-refused'> =>
  fact.kind === 'append-refused' || isRefusedVote(fact);

/** Finds a single server that disagrees with the main change, or is the main change. Of two, the refusal stands out. */
function findDissent(changes: readonly SpanChange[]): Dissent | null {
  const main = mainChangeOf(changes);
  const asker = main && askerOf(main);
  const answers = changes.filter((change) => asker != null && askerOf(change) === asker);
  const [exception, others] = answers.toSorted(
    (a, b) =>
      a.nodes.length - b.nodes.length || Number(isRefusal(b.fact)) - Number(isRefusal(a.fact)),
  );
  if (answers.length !== 2 || exception?.nodes.length !== 1 || others === undefined) return null;
  return exception.nodes.some((id) => others.nodes.includes(id)) ? null : { exception, others };
}

/** Lists the events that get marks on the logs: the refusals whose logs are still as they were, and the main events. */
export function markedEventsOf(span: SpanSummary): readonly RunEvent[] {
  const { events, subject, changes, dissent } = span;
  const mainEvents = subject?.events ?? [];
  const end = events.at(-1)?.after;
  if (end === undefined || changes.length === 0) return mainEvents;
  const refusals = events.filter(
    ({ fact, after }) => isRefusal(fact) && !hasLogChanged(fact.node, after, end),
  );
  const answers = dissent === null ? [] : [...dissent.exception.events, ...dissent.others.events];
  const others = new Set([...refusals, ...answers]);
  return [...[...others].filter((event) => !mainEvents.includes(event)), ...mainEvents];
}

/** True if a server's log ends differently in two worlds. A snapshot alone changes nothing. */
export function hasLogChanged(id: NodeId, before: World, after: World): boolean {
  const [a, b] = [before, after].map((world) => findServer(world, id)?.node.log);
  return a?.length !== b?.length || (a && lastLogTerm(a)) !== (b && lastLogTerm(b));
}

/** Returns the change with the highest rank. Of equal changes, it prefers one that more servers made, or a later one. */
export const mainChangeOf = (changes: readonly SpanChange[]): SpanChange | undefined =>
  changes.toSorted((a, b) => a.rank - b.rank || a.nodes.length - b.nodes.length).at(-1);

const isViolation = ({ moment }: RunEvent): boolean => isAtViolation(moment);

/** True if an edited rule changed the event for the first time, or a bug crashed a server. */
const isNewMisbehaviour = ({ moment, fact }: RunEvent): boolean =>
  moment.deviations.current?.isRepeat === false || fact.kind === 'panicked';

/** Returns the event that can stand for the whole span, if there is one. */
function findOnlyEvent(
  events: readonly RunEvent[],
  changes: readonly SpanChange[],
): RunEvent | undefined {
  const urgent = events.find(isViolation) ?? events.find(isNewMisbehaviour);
  if (urgent !== undefined) return urgent;
  const [first, ...others] = new Set(changes.flatMap((change) => change.events));
  if (first !== undefined) return others.length === 0 ? first : undefined;
  // A message to a crashed server takes two events, because its sender gets an error.
  const messages = new Set(events.map(({ after }) => exchangeIdOfEvent(after.event)));
  if (messages.size > 1) return events.findLast(({ moment }) => moment.deviations.current !== null);
  return events.toSorted((a, b) => factPriority(a.fact) - factPriority(b.fact)).at(-1);
}

function findLatestObstacle(events: readonly RunEvent[]): Obstacle | null {
  for (const event of events.toReversed()) {
    const obstacle = findObstacle(event);
    if (obstacle !== null) return obstacle;
  }
  return null;
}
