/*
 * Every move through a run covers a span of events: a step, one delivery, Deliver all, or a jump. `summarizeSpan`
 * decides what matters in a span. The headline, the highlight with its verdicts, the announcement and the captions of
 * pictures all show its result, so they cannot disagree.
 */
import { isRefusedVote } from '../../core/history/news.js';
import { factPriority } from '../../core/history/fact-priority.js';
import { exchangeIdOfEvent } from '../../core/history/event-exchange-id.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { findObstacle, type Obstacle } from './obstacle.js';
import { listSpanChanges, type SpanChange } from './span-changes.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { lastLogTerm, type NodeId } from '../../core/raft/node.js';

export interface SpanSummary {
  /** The span's events, oldest first. */
  readonly events: readonly RunEvent[];
  /**
   * The main event, preceded by those in which other servers did the same. The list is empty if several messages
   * brought no news.
   */
  readonly mainEvents: readonly RunEvent[];
  /** What the servers did, in the order in which it happened. The list is empty if the main event says it all. */
  readonly changes: readonly SpanChange[];
  readonly obstacle: Obstacle | null;
}

/** Summarizes consecutive events of a run. */
export function summarizeSpan(events: readonly RunEvent[]): SpanSummary {
  const changes = events.length > 1 ? listSpanChanges(events) : [];
  const only = findOnlyEvent(events, changes);
  const mainEvents = only === undefined ? (mainChangeOf(changes)?.events ?? []) : [only];
  const relevant = mainEvents.length > 0 ? mainEvents : events;
  return {
    events,
    mainEvents,
    changes: only === undefined ? changes : [],
    obstacle: findLatestObstacle(relevant),
  };
}

/** Lists the events that get marks on the logs: the refusals whose logs are still as they were, and the main events. */
export function markedEventsOf({ events, mainEvents, changes }: SpanSummary): readonly RunEvent[] {
  const end = events.at(-1)?.after;
  if (end === undefined || changes.length === 0) return mainEvents;
  const refusals = events.filter(
    ({ fact, after }) =>
      (fact.kind === 'append-refused' || isRefusedVote(fact)) &&
      !hasLogChanged(fact.node, after, end),
  );
  return [...refusals.filter((event) => !mainEvents.includes(event)), ...mainEvents];
}

/** True if a server's log ends differently in two worlds. A snapshot alone changes nothing. */
export function hasLogChanged(id: NodeId, before: World, after: World): boolean {
  const [a, b] = [before, after].map((world) => findServer(world, id)?.node.log);
  return a?.length !== b?.length || (a && lastLogTerm(a)) !== (b && lastLogTerm(b));
}

/** Returns the change with the highest rank. Of equal changes, it prefers one that more servers made, or a later one. */
export const mainChangeOf = (changes: readonly SpanChange[]): SpanChange | undefined =>
  changes.toSorted((a, b) => a.rank - b.rank || a.nodes.length - b.nodes.length).at(-1);

const isViolation = ({ moment }: RunEvent): boolean =>
  moment.safety.violations.at(-1)?.event === moment.world.events;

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
