import type { Moment } from '../../core/history/moment.js';
import type { Fact } from '../../core/simulation/facts.js';
import type { World } from '../../core/simulation/world.js';
import { annotateEvent } from '../annotations/annotate-event.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { isCurrent, lastPausingHighlightAt, type RecentEvents } from '../annotations/highlight.js';
import { recentFacts } from '../explain/recent-facts.js';
import { hasMajorNews } from './span-changes.js';
import { includesEvent } from '../annotations/same-event.js';

/** The part of a branch that has already happened. */
export interface PastMoments {
  /** The moment after a number of events. */
  readonly at: (events: number) => Moment;
  readonly peek: (moment: Moment) => Moment;
}

/** Returns the events after the first `start` events of a branch, up to a moment. */
export function replaySpan(past: PastMoments, start: number, end: Moment): readonly RunEvent[] {
  const events: RunEvent[] = [];
  let moment = past.at(start);
  for (let count = moment.world.events; count < end.world.events; count++) {
    const before = moment.world;
    moment = count + 1 === end.world.events ? end : past.peek(moment);
    const event = annotateEvent(before, moment);
    if (event !== null) events.push(event);
  }
  return events;
}

/**
 * Derives the span for a time between two events. It has the events that playback would still highlight, and any later
 * news for which playback does not pause, such as one more vote or an automatic request.
 */
export function findRecentSpan(recent: RecentEvents, world: World, time: number): RecentEvents {
  const highlight = lastPausingHighlightAt(recent, world, time);
  const since = highlight?.latest.after.events ?? 0;
  return recent.filter((event) =>
    event.after.events > since
      ? hasMajorNews(event) && isCurrent(event, recent, world, time)
      : includesEvent(highlight?.events ?? [], event),
  );
}

const isMessageAction = (fact: Fact) =>
  (fact.kind === 'message-delivered' || fact.kind === 'message-dropped') && fact.by === 'you';

/** Returns the number of events before the user's latest unbroken series of deliveries, or of drops. */
function findSeriesStart(moment: Moment): number {
  const { events, event } = moment.world;
  const kind = event.facts.find(isMessageAction)?.kind;
  let start = events;
  for (const timed of recentFacts(moment)) {
    if (kind === undefined || timed.event < start) break;
    if (timed.fact.kind === kind && isMessageAction(timed.fact)) start = timed.event - 1;
  }
  return start;
}

/**
 * Derives the span that ends at a moment, for a jump, which does not say how the user got there. A round
 * consists of messages that were in flight together, so it is what one click on Deliver all or Drop all covers. Returns
 * the events of the latest round so far, or none if the user did not deliver or drop a message in the moment's event.
 */
export function findLatestRound(past: PastMoments, moment: Moment): readonly RunEvent[] {
  const start = findSeriesStart(moment);
  let round: RunEvent[] = [];
  for (const event of start < moment.world.events ? replaySpan(past, start, moment) : []) {
    if (!continuesRound(round, event)) round = [];
    round.push(event);
  }
  return round;
}

/** True if the event's message was in flight when the round began, or is the error for a request that was. */
function continuesRound([first]: readonly RunEvent[], { before, after }: RunEvent): boolean {
  const fact = after.event.facts.find(isMessageAction);
  const id = fact !== undefined && 'exchange' in fact ? fact.exchange : null;
  const [then, now] = [first?.before, before].map((world) =>
    world?.exchanges.find((exchange) => exchange.id === id),
  );
  return then !== undefined && (then.phase === now?.phase || now?.reply?.failure != null);
}
