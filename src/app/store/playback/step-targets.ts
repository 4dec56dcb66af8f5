/*
 * Defines where Step forward and Step back stop. A step is one of these:
 *
 * 1. A significant event, which makes a decision or changes a variable.
 * 2. An event that sends a message which leads to a significant event.
 * 3. A round of heartbeats, if the cluster is idle.
 * 4. A scenario's stop.
 *
 * Whether an event is a step depends only on the run, so both directions and all tabs find the same steps. `HighlightFinder`
 * then highlights the step's event, and the headline describes the highlighted event.
 */
import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import {
  compareRunPoints,
  isNextEventPast,
  type RunPoint,
} from '../../../core/history/run-point.js';
import { factPriority } from '../../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import { isAtDuplicatedMessage, type Moment } from '../../../core/history/moment.js';
import { isInFlight } from '../../../core/simulation/exchange.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { World } from '../../../core/simulation/world.js';
import { findSentExchanges } from '../../../teaching/explain/find-exchange-of-event.js';
import { hasChangedCell, variableRowsOf } from '../../../teaching/explain/variable-table.js';
import { updatesVoteCount } from '../../../teaching/annotations/annotate-event.js';
import { areWorldsEqualIgnoringTimers } from '../util/equal-ignoring-timers.js';
import type { BranchHistory, Playhead } from '../state/playhead.js';

export interface BranchHistoryWithStops extends BranchHistory {
  /** The scenario's stops, in the order of the run. */
  readonly stops: readonly RunPoint[];
  /** True if the user has chosen to make every event a step. */
  readonly stopsAtEveryEvent: boolean;
}

/** A cluster is idle if nothing significant happens within this many ms, plus an election timeout. */
const IDLE_MS = 2000;

/** Limits the search in a run that has neither heartbeats nor significant events. */
const MAX_EVENTS_PER_STEP = 20_000;

/** Step back first searches this many past events, and doubles that until it finds a step. */
const FIRST_LOOKBACK_EVENTS = 16;

const isLateVote = (fact: Fact): boolean =>
  fact.kind === 'reply-ignored' && fact.reason === 'election-over';

const isDecision = (fact: Fact): boolean =>
  updatesVoteCount(fact) ||
  isLateVote(fact) ||
  (factPriority(fact) > 0 && !hasFactPurpose(fact, 'passes'));

/** Compares the variables that Inspect shows. The first check is a shortcut for events that only reset a timer. */
const changesVariable = (before: World, after: World): boolean =>
  !areWorldsEqualIgnoringTimers(before, after) &&
  variableRowsOf(before, after).some(hasChangedCell);

/** True if an event makes a decision or changes a variable. A duplicated message counts, to show that it has no effect. */
export const isSignificantEvent = (before: World, moment: Moment): boolean =>
  moment.world.event.facts.some(isDecision) ||
  moment.deviations.current !== null ||
  isAtDuplicatedMessage(moment) ||
  moment.safety.violations.at(-1)?.event === moment.world.events ||
  changesVariable(before, moment.world);

const isHeartbeatRound = ({ event }: World): boolean =>
  event.facts.some(({ kind }) => kind === 'heartbeat-sent');

/** The IDs of the exchanges in which an event sends a message. A connection error is not a message. */
const sentExchangeIds = (before: World, after: World): readonly number[] =>
  findSentExchanges(before, after)
    .filter(({ reply }) => reply?.failure == null)
    .map(({ id }) => id);

/**
 * Returns whether stepping could stop at this event, judging by the event alone. Whether it really stops there can
 * depend on later events.
 */
export const canSteppingStopAt = (before: World, moment: Moment): boolean =>
  isHeartbeatRound(moment.world) ||
  sentExchangeIds(before, moment.world).length > 0 ||
  isSignificantEvent(before, moment);

/** An event in a linked list that grows on demand, so that one search simulates each event only once. */
interface LinkedEvent {
  readonly before: World;
  readonly moment: Moment;
  readonly isSignificant: boolean;
  readonly next: () => LinkedEvent | null;
}

function eventAfter(previous: Moment, branch: BranchHistoryWithStops): LinkedEvent | null {
  const moment = branch.peek(previous);
  if (moment === previous) return null;
  let next: LinkedEvent | null = null;
  return {
    before: previous.world,
    moment,
    isSignificant: isSignificantEvent(previous.world, moment),
    next: () => (next ??= eventAfter(moment, branch)),
  };
}

/** True if a message that the event sends, or the reply to that message, causes a significant event. */
function sendsSignificantMessage(event: LinkedEvent): boolean {
  const ids = sentExchangeIds(event.before, event.moment.world);
  const isOnItsWay = ({ exchanges }: World) =>
    exchanges.some((exchange) => ids.includes(exchange.id) && isInFlight(exchange));
  for (let later = event.next(); later && isOnItsWay(later.before); later = later.next()) {
    const cause = exchangeIdOfEvent(later.moment.world.event);
    if (later.isSignificant && cause !== null && ids.includes(cause)) return true;
  }
  return false;
}

function isIdleAfter(event: LinkedEvent, { stops }: BranchHistoryWithStops): boolean {
  const { time, settings } = event.moment.world;
  const until = time + IDLE_MS + settings.electionTimeout[1];
  if (stops.some(({ at }) => time <= at && at <= until)) return false;
  for (let later = event.next(); later && later.moment.world.time <= until; later = later.next())
    if (later.isSignificant) return false;
  return true;
}

const isStep = (event: LinkedEvent, branch: BranchHistoryWithStops): boolean =>
  branch.stopsAtEveryEvent ||
  event.isSignificant ||
  sendsSignificantMessage(event) ||
  (isHeartbeatRound(event.moment.world) && isIdleAfter(event, branch));

/** A step is explained by its last event alone, because the events that it passes are not significant. */
const playheadAt = (moment: Moment): Playhead => ({
  moment,
  time: moment.world.time,
  spanLength: 1,
});

export const isEarlier = (a: Playhead, b: Playhead): boolean =>
  a.time < b.time || (a.time === b.time && a.moment.world.events < b.moment.world.events);

/** The stops between a moment and the next event. */
const stopsBetween = (
  moment: Moment,
  next: LinkedEvent | null,
  { stops }: BranchHistoryWithStops,
): readonly Playhead[] =>
  stops
    .filter(
      (stop) =>
        compareRunPoints({ at: moment.world.time, events: moment.world.events }, stop) <= 0 &&
        isNextEventPast(stop, moment.world, next?.moment.world.time ?? Infinity),
    )
    .map(({ at }) => ({ moment, time: at }));

/** Returns the first step after a playhead. If the run has none left, it returns the end of the run. */
export function findNextStep(from: Playhead, branch: BranchHistoryWithStops): Playhead {
  let { moment } = from;
  let event = eventAfter(moment, branch);
  for (let count = 0; count < MAX_EVENTS_PER_STEP; count++) {
    const stop = stopsBetween(moment, event, branch).find((one) => isEarlier(from, one));
    if (stop !== undefined) return stop;
    if (event === null) break;
    ({ moment } = event);
    if (isStep(event, branch)) break;
    event = event.next();
  }
  return { ...playheadAt(moment), time: Math.max(from.time, moment.world.time) };
}

/** Returns the last step before a playhead. If there is none, it returns the start of the run. */
export function findPreviousStep(from: Playhead, branch: BranchHistoryWithStops): Playhead {
  const first = branch.first();
  for (let lookback = FIRST_LOOKBACK_EVENTS; ; lookback *= 2) {
    const since = from.moment.world.events - lookback;
    const start = since <= first.world.events ? first : branch.at(since);
    const step = findLastStepBetween(start, from, branch);
    if (step !== undefined || start === first) return step ?? playheadAt(first);
  }
}

function findLastStepBetween(
  start: Moment,
  end: Playhead,
  branch: BranchHistoryWithStops,
): Playhead | undefined {
  let event = eventAfter(start, branch);
  const steps = [...stopsBetween(start, event, branch)];
  for (; event && isEarlier(playheadAt(event.moment), end); event = event.next()) {
    if (isStep(event, branch)) steps.push(playheadAt(event.moment));
    steps.push(...stopsBetween(event.moment, event.next(), branch));
  }
  return steps.findLast((step) => isEarlier(step, end));
}
