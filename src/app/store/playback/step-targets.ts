/*
 * Defines where Step forward and Step back stop. A step is one of these:
 *
 * 1. A significant event, which makes a decision or changes a variable. Holding back is a decision too.
 * 2. An event that sends a message which leads to a significant event.
 * 3. The end of a round of heartbeats, if no news is coming. If the rounds overlap, their beginnings are steps instead.
 * 4. A scenario's stop.
 * 5. The end of a recorded fold. It replaces all steps between the news before the fold and the news after it.
 *
 * Once an election is decided, an event that repeats one of its decisions is no step.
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
import { lookaheadEndOf, playWhileQuiet } from '../../../core/history/quiet-future.js';
import { summarizeQuiet } from '../../../teaching/spans/quiet-summary.js';
import { holdsBack } from '../../../teaching/spans/holds-back.js';
import type { Fold } from './folds.js';
import {
  termOfRepeatedDecision,
  type SkippedDecisions,
} from '../../../teaching/spans/repeated-decisions.js';

export interface BranchHistoryWithStops extends BranchHistory {
  /** The scenario's stops, in the order of the run. */
  readonly stops: readonly RunPoint[];
  readonly folds: readonly Fold[];
  /** The last moment that has been recorded. */
  readonly tip: Moment;
  /** True if the user has chosen to make every event a step. */
  readonly stopsAtEveryEvent: boolean;
}

/** A fold that is shorter than this many ms holds too little to get a step of its own. */
const MIN_SKIPPED_MS = 100;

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
  isViolation(moment) ||
  changesVariable(before, moment.world) ||
  holdsBack(before, moment);

const isHeartbeatRound = ({ event }: World): boolean =>
  event.facts.some(({ kind }) => kind === 'heartbeat-sent');

/** True if the last message in flight has arrived in an event. */
const emptiesNetwork = (before: World, after: World): boolean =>
  before.exchanges.some(isInFlight) && !after.exchanges.some(isInFlight);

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

/** True if stepping can rest at this event only because it leaves nothing in flight. The event itself is no news. */
export const isQuietEndOfRound = (before: World, moment: Moment): boolean =>
  emptiesNetwork(before, moment.world) && !isSignificantEvent(before, moment);

/** Makes one search simulate each event only once, however often it looks ahead. */
function withCachedEvents(branch: BranchHistoryWithStops): BranchHistoryWithStops {
  const following = new Map<Moment, Moment>();
  function peek(moment: Moment): Moment {
    const next = following.get(moment) ?? branch.peek(moment);
    following.set(moment, next);
    return next;
  }
  return { ...branch, peek };
}

/** True if a message that an event sends, or the reply to that message, causes a significant event. */
function sendsSignificantMessage(before: World, sender: Moment, { peek }: BranchHistory): boolean {
  const ids = sentExchangeIds(before, sender.world);
  const isOnItsWay = ({ exchanges }: World) =>
    exchanges.some((exchange) => ids.includes(exchange.id) && isInFlight(exchange));
  for (
    let moment = sender;
    isOnItsWay(moment.world) && peek(moment) !== moment;
    moment = peek(moment)
  ) {
    const next = peek(moment);
    const cause = exchangeIdOfEvent(next.world.event);
    if (cause !== null && ids.includes(cause) && isSignificantEvent(moment.world, next))
      return true;
  }
  return false;
}

const isNothingComing = (moment: Moment, { stops, peek }: BranchHistoryWithStops): boolean =>
  !stops.some(({ at }) => moment.world.time <= at && at <= lookaheadEndOf(moment.world)) &&
  playWhileQuiet(moment, peek) !== null;

/** True if all messages arrive before the next round of heartbeats, so that stepping can rest without any in flight. */
function endsBeforeNextRound(round: Moment, { peek }: BranchHistory): boolean {
  for (let moment = round; peek(moment) !== moment; moment = peek(moment)) {
    const { world } = peek(moment);
    if (isHeartbeatRound(world)) return false;
    if (emptiesNetwork(moment.world, world)) return true;
  }
  return false;
}

const isRestingPlace = (before: World, moment: Moment, branch: BranchHistory): boolean =>
  emptiesNetwork(before, moment.world) ||
  (isHeartbeatRound(moment.world) && !endsBeforeNextRound(moment, branch));

const isViolation = ({ safety, world }: Moment): boolean =>
  safety.violations.at(-1)?.event === world.events;

function isStep(before: World, moment: Moment, branch: BranchHistoryWithStops): boolean {
  if (branch.stopsAtEveryEvent || isViolation(moment)) return true;
  const hasNews =
    isSignificantEvent(before, moment) || sendsSignificantMessage(before, moment, branch);
  return (
    (hasNews && termOfRepeatedDecision(moment) === null) ||
    (isRestingPlace(before, moment, branch) && isNothingComing(moment, branch))
  );
}

/** A step is explained by its last event alone, because the events that it passes bring nothing new. */
const playheadAt = (moment: Moment): Playhead => ({
  moment,
  time: moment.world.time,
  spanLength: 1,
});

export const isEarlier = (a: Playhead, b: Playhead): boolean =>
  a.time < b.time || (a.time === b.time && a.moment.world.events < b.moment.world.events);

/** The stops between a moment and the next event. */
function stopsAfter(moment: Moment, { stops, peek }: BranchHistoryWithStops): readonly Playhead[] {
  const { world } = moment;
  const nextAt = peek(moment) === moment ? Infinity : peek(moment).world.time;
  return stops
    .filter(
      (stop) =>
        compareRunPoints({ at: world.time, events: world.events }, stop) <= 0 &&
        isNextEventPast(stop, world, nextAt),
    )
    .map(({ at }) => ({ moment, time: at }));
}

/** Returns the first step after a playhead. If the run has none left, it returns the end of the run. */
export function findNextStep(from: Playhead, history: BranchHistoryWithStops): Playhead {
  const branch = withCachedEvents(history);
  const fold = skippableFolds(branch).find(({ end }) => end > from.time);
  let { moment } = from;
  let skippedDecisions: SkippedDecisions | undefined;
  for (let count = 0; count < MAX_EVENTS_PER_STEP; count++) {
    const stop = stopsAfter(moment, branch).find((one) => isEarlier(from, one));
    const next = branch.peek(moment);
    if (fold !== undefined && (stop?.time ?? next.world.time) > fold.newsAt)
      return skipQuiet(Math.max(from.time, fold.newsAt), fold.end, branch);
    if (stop !== undefined) return stop;
    const isLast = next === moment || isStep(moment.world, next, branch);
    moment = next;
    if (isLast) break;
    const term = termOfRepeatedDecision(moment);
    if (term !== null) skippedDecisions = { term, count: (skippedDecisions?.count ?? 0) + 1 };
  }
  const time = Math.max(from.time, moment.world.time);
  return { ...playheadAt(moment), time, ...(skippedDecisions && { skippedDecisions }) };
}

/**
 * Returns the last step before a playhead. If there is none, it returns the start of the run. A step that begins inside
 * a fold stops where the fold starts, in order to say what it has skipped.
 */
export function findPreviousStep(from: Playhead, history: BranchHistoryWithStops): Playhead {
  const branch = withCachedEvents(history);
  const fold = skippableFolds(branch).findLast(({ newsAt }) => newsAt < from.time);
  if (fold === undefined)
    return findLastStepAfter(branch.first(), from, branch) ?? playheadAt(branch.first());
  if (from.time >= fold.causeAt) {
    const step = findLastStepAfter(branch.atTime(fold.end), from, branch);
    return step && step.time > fold.end ? step : skipQuiet(fold.newsAt, fold.end, branch);
  }
  const isAtItsStep = from.time === fold.causeAt - 1;
  if (Math.floor(from.time) > fold.from && !isAtItsStep)
    return skipQuiet(from.time, fold.from, branch);
  const afterNews = { moment: branch.atTime(fold.newsAt), time: fold.newsAt + 0.5 };
  const folds = branch.folds.filter(({ newsAt }) => newsAt < fold.newsAt);
  return findPreviousStep(afterNews, { ...history, folds });
}

export const isInsideFold = ({ time }: Playhead, branch: BranchHistoryWithStops): boolean =>
  skippableFolds(branch).some(({ from, end }) => from <= time && time < end);

/** Lists the folds that are worth a step, each with the last whole ms of its recorded part. */
function skippableFolds({
  folds,
  tip,
  first,
  stopsAtEveryEvent,
}: BranchHistoryWithStops): readonly (Fold & { readonly end: number })[] {
  if (stopsAtEveryEvent) return [];
  // The oldest moments of a live cluster are discarded.
  const start = first().world.time;
  return folds
    .map(({ newsAt, from, causeAt, to }) => ({
      newsAt: Math.max(start, newsAt),
      from: Math.max(start, from),
      causeAt,
      to,
      end: Math.min(causeAt - 1, tip.world.time),
    }))
    .filter(({ from, end }) => end - from >= MIN_SKIPPED_MS);
}

/** Returns the playhead after a jump between two times that have no news between them. */
function skipQuiet(from: number, to: number, { atTime }: BranchHistory): Playhead {
  const [origin, moment] = [atTime(from), atTime(to)];
  const [first, last] = from < to ? [origin, moment] : [moment, origin];
  const skipped = summarizeQuiet(first, last, Math.abs(to - Math.floor(from)));
  return { moment, time: to, spanLength: 1, skipped };
}

function findLastStepAfter(
  first: Moment,
  end: Playhead,
  branch: BranchHistoryWithStops,
): Playhead | undefined {
  for (let lookback = FIRST_LOOKBACK_EVENTS; ; lookback *= 2) {
    const since = end.moment.world.events - lookback;
    const start = since <= first.world.events ? first : branch.at(since);
    const step = listSteps(start, end, branch).findLast((one) => isEarlier(one, end));
    if (step !== undefined || start === first) return step;
  }
}

function listSteps(
  start: Moment,
  end: Playhead,
  branch: BranchHistoryWithStops,
): readonly Playhead[] {
  const steps: Playhead[] = [];
  for (let moment = start; ; moment = branch.peek(moment)) {
    steps.push(...stopsAfter(moment, branch));
    const next = branch.peek(moment);
    if (next === moment || !isEarlier(playheadAt(next), end)) return steps;
    if (isStep(moment.world, next, branch)) steps.push(playheadAt(next));
  }
}
