/*
 * Defines where Step forward and Step back stop. A step is one of these:
 *
 * 1. A significant event, which makes a decision or changes a variable. Holding back is a decision too.
 * 2. An event that sends a message which leads to a significant event.
 * 3. The last reply to a leader's heartbeats, if no news is coming. If the next heartbeats leave before that reply
 *    arrives, their sending is the step instead. A conclusion (`summary-steps.ts`) stays a step if an action follows.
 * 4. A scenario's stop.
 * 5. The end of a recorded fold. It replaces the steps that repeat themselves there, so a fold without any is no step.
 *
 * An impossible action is no step.
 *
 * When the user steps by rounds, events that change nothing are left out, and the others of kinds 1 and 2 are grouped.
 * A leader's bookkeeping is left out too, unless the picture shows its records. It plays within the next step.
 *
 * Whether an event is a step depends only on the run, so both directions and all tabs find the same steps. `HighlightFinder`
 * then highlights the step's event, and the headline describes the highlighted event.
 */
import { compareRunPoints, isNextEventPast } from '../../../core/history/run-point.js';
import type { Moment } from '../../../core/history/moment.js';
import type { World } from '../../../core/simulation/world.js';
import type { BranchHistory, Playhead } from '../state/playhead.js';
import type { StepSize } from '../state/preferences.js';
import { lookaheadEndOf, playWhileQuiet } from '../../../core/history/quiet-future.js';
import { summarizeQuiet } from '../../../teaching/spans/quiet-summary.js';
import { replaySpan, type PastMoments } from '../../../teaching/spans/span-events.js';
import { summarizeSpan, type SpanSummary } from '../../../teaching/spans/summarize-span.js';
import type { Fold } from './folds.js';
import {
  appliesOnFollower,
  commitsBeforeLastCopy,
  emptiesNetwork,
  isBookkeepingEvent,
  isOrCauses,
  isProductiveEvent,
  isSignificantEvent,
  raisesMatchIndex,
  sendsHeartbeats,
} from './step-events.js';
import { findPartOfRound, findRoundOf, type RoundSource, type StepRound } from './step-rounds.js';
import {
  peekWithoutActions,
  findSummaryStep,
  isConclusionStep,
  wouldStayQuiet,
} from './summary-steps.js';
import { recentFacts, isAtImpossibleAction } from '../../../teaching/explain/recent-facts.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';

export interface BranchHistoryWithStops extends BranchHistory {
  /** The scenario's stops, in the order of the run. */
  readonly stops: readonly Pick<StoryStop, 'at' | 'events' | 'explains'>[];
  readonly folds: readonly Fold[];
  /** The last moment that has been recorded. */
  readonly tip: Moment;
  readonly stepSize: StepSize;
  /** True if the picture shows a leader's records and its messages to each follower, as Replication does. */
  readonly showsRecords: boolean;
  /** True if the picture shows the state machines. Followers that apply entries then do so in steps of their own. */
  readonly showsValues?: boolean;
}

/** A fold that is shorter than this many ms holds too little to get a step of its own. */
const MIN_SKIPPED_MS = 100;

/** Limits the search in a run that has neither heartbeats nor significant events. */
const MAX_EVENTS_PER_STEP = 20_000;

/** Step back first searches this many past events, and doubles that until it finds a step. */
const FIRST_LOOKBACK_EVENTS = 16;

const listComingStops = (
  { world }: Moment,
  { stops }: BranchHistoryWithStops,
): BranchHistoryWithStops['stops'] =>
  stops.filter(({ at }) => world.time <= at && at <= lookaheadEndOf(world));

const isNothingComing = (moment: Moment, branch: BranchHistoryWithStops): boolean =>
  listComingStops(moment, branch).length === 0 && playWhileQuiet(moment, branch.peek) !== null;

/** True if an author's text is about to draw the conclusion. */
const isWrittenStopComing = (moment: Moment, branch: BranchHistoryWithStops): boolean =>
  listComingStops(moment, branch).some(({ explains }) => explains === undefined);

const senderOf = ({ event }: World) =>
  event.facts.find((fact) => fact.kind === 'heartbeat-sent')?.node;

/** True if all messages arrive before the same leader sends heartbeats again, so that stepping can rest without any in flight. */
function endsBeforeNextHeartbeats(sent: Moment, { peek }: BranchHistory): boolean {
  for (let moment = sent; peek(moment) !== moment; moment = peek(moment)) {
    const { world } = peek(moment);
    if (senderOf(world) === senderOf(sent.world)) return false;
    if (emptiesNetwork(moment.world, world)) return true;
  }
  return false;
}

const isRestingPlace = (before: World, moment: Moment, branch: BranchHistory): boolean =>
  (emptiesNetwork(before, moment.world) && !raisesMatchIndex(moment.world)) ||
  (sendsHeartbeats(moment.world) && !endsBeforeNextHeartbeats(moment, branch));

function isWorthShowing(before: World, moment: Moment, branch: BranchHistoryWithStops): boolean {
  const { stepSize, showsRecords } = branch;
  const peek = peekWithoutActions(moment, branch);
  if (isAtImpossibleAction(moment)) return false;
  if (stepSize === 'event') return true;
  if (stepSize === 'message') return isOrCauses(isSignificantEvent, before, moment, peek);
  if (!showsRecords && isBookkeepingEvent(before, moment)) return false;
  return isOrCauses(isProductiveEvent, before, moment, peek);
}

const isStep = (before: World, moment: Moment, branch: BranchHistoryWithStops): boolean =>
  isWorthShowing(before, moment, branch) ||
  (isRestingPlace(before, moment, branch) &&
    (isNothingComing(moment, branch) ||
      (!isWrittenStopComing(moment, branch) && isConclusionStep(before, moment, branch))));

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

/** Returns the round of the event at a playhead, or null if the step to that playhead is no part of a round. */
function findRoundAt(step: Playhead, branch: BranchHistoryWithStops): StepRound | null {
  if (branch.stepSize !== 'round' || step.spanLength === undefined || step.skipped) return null;
  const { events } = step.moment.world;
  const source: RoundSource = {
    ...branch,
    isWorthShowing: (before, moment) => isWorthShowing(before, moment, branch),
    hasStopAfter: (moment) => stopsAfter(moment, branch).length > 0,
    continuesAfter: (world) => !branch.showsRecords && commitsBeforeLastCopy(world),
  };
  const round = findRoundOf(events, {
    ...source,
    // A stop at a step must not change the next step, and this step lies inside its round.
    hasStopAfter: (moment) => source.hasStopAfter(moment) && !isAtCoveredVote(moment, source),
  });
  const vote = round && findCoveredVote(round, branch);
  const shown = vote && events <= vote.world.events ? { ...round, last: vote } : round;
  return shown && branch.showsValues
    ? findPartOfRound(shown, events, source, appliesOnFollower)
    : shown;
}

/**
 * Returns the moment of a round's last real vote, if refused pre-votes are the round's subject. The votes get a step of
 * their own there. The whole round keeps its subject, because saved stops depend on it.
 */
function findCoveredVote(round: StepRound, past: PastMoments): Moment | undefined {
  const facts = [...recentFacts(round.last, round.first.world.events - 1)];
  if (!facts.some(({ fact }) => fact.kind === 'pre-vote-refused')) return undefined;
  const { subject, events } = summarizeStep(playheadAfter(round), past);
  return subject?.events.at(-1)?.fact.kind === 'pre-vote-refused'
    ? events.findLast(({ fact }) => fact.kind === 'vote-granted')?.moment
    : undefined;
}

function isAtCoveredVote({ world }: Moment, source: RoundSource): boolean {
  if (!world.event.facts.some(({ kind }) => kind === 'vote-granted')) return false;
  const round = findRoundOf(world.events, {
    ...source,
    hasStopAfter: (moment) => moment.world.events !== world.events && source.hasStopAfter(moment),
  });
  return round !== null && findCoveredVote(round, source)?.world.events === world.events;
}

const playheadAfter = ({ first, last }: StepRound): Playhead => ({
  ...playheadAt(last),
  spanLength: last.world.events - first.world.events + 1,
});

/**
 * Returns the same position, explained as the step that ends there. If only the other view has such a step, that one
 * counts, because a link or a stop may have been made there. A whole round counts before the part that Values would show.
 */
export function explainedAsStep(playhead: Playhead, branch: BranchHistoryWithStops): Playhead {
  const wholeRounds = [branch.showsRecords, !branch.showsRecords].map((showsRecords) => ({
    ...branch,
    showsRecords,
    showsValues: false,
  }));
  for (const view of branch.showsValues ? [...wholeRounds, branch] : wholeRounds) {
    const round = findRoundAt(playhead, view);
    if (round?.last.world.events === playhead.moment.world.events)
      return { ...playheadAfter(round), moment: playhead.moment, time: playhead.time };
  }
  return playhead;
}

/** Summarizes the events of a step. */
export const summarizeStep = (
  { moment, spanLength = 1 }: Playhead,
  past: PastMoments,
): SpanSummary => summarizeSpan(replaySpan(past, moment.world.events - spanLength, moment));

/** Returns the step whose subject includes a moment's event. If there is none, that event is explained alone. */
export function findStepAbout(moment: Moment, branch: BranchHistoryWithStops): Playhead {
  const alone = playheadAt(moment);
  const round = findRoundAt(alone, branch);
  if (round === null) return alone;
  const step = playheadAfter(round);
  const { events } = moment.world;
  const isAboutEvent = summarizeStep(step, branch).subject?.events.some(
    ({ after }) => after.events === events,
  );
  return isAboutEvent || round.last.world.events === events ? step : alone;
}

/** Returns the first step after a playhead. If the run has none left, it returns the end of the run. */
export function findNextStep(from: Playhead, branch: BranchHistoryWithStops): Playhead {
  const step = findNextSingleStep(from, branch);
  const round = isEarlier(from, step) ? findRoundAt(step, branch) : null;
  if (round === null) return step;
  return { ...playheadAfter(round), time: Math.max(from.time, round.last.world.time) };
}

/** Returns the last step before a playhead. If there is none, it returns the start of the run. */
export function findPreviousStep(from: Playhead, branch: BranchHistoryWithStops): Playhead {
  for (let end = from; ;) {
    const step = findPreviousSingleStep(end, branch);
    const round = findRoundAt(step, branch);
    if (round === null) return step;
    if (isEarlier(playheadAfter(round), from)) return playheadAfter(round);
    end = step;
  }
}

/** Like `findNextStep`, but does not group events into rounds. */
function findNextSingleStep(from: Playhead, branch: BranchHistoryWithStops): Playhead {
  const later = skippableFolds(branch).filter(({ end }) => end > from.time);
  const fold = findSkippedFold(later, branch);
  let { moment } = from;
  for (let count = 0; count < MAX_EVENTS_PER_STEP; count++) {
    const stop = stopsAfter(moment, branch).find((one) => isEarlier(from, one));
    const next = branch.peek(moment);
    if (fold !== undefined && (stop?.time ?? next.world.time) > fold.newsAt)
      return skipQuiet(Math.max(from.time, fold.newsAt), fold.end, branch);
    if (stop !== undefined) return stop;
    const isLast = next === moment || isStep(moment.world, next, branch);
    moment = next;
    if (isLast) break;
  }
  return { ...playheadAt(moment), time: Math.max(from.time, moment.world.time) };
}

/**
 * Like `findPreviousStep`, but does not group events into rounds. A step that begins inside a fold stops where the fold
 * starts, in order to say what it has skipped.
 */
function findPreviousSingleStep(from: Playhead, branch: BranchHistoryWithStops): Playhead {
  const earlier = skippableFolds(branch).filter(({ newsAt }) => newsAt < from.time);
  const fold = findSkippedFold(earlier.toReversed(), branch, ({ newsAt }) => newsAt < from.time);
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
  const folds = branch.folds.filter(({ to }) => to < fold.to);
  return findPreviousSingleStep(afterNews, { ...branch, folds });
}

export const isInsideFold = ({ time }: Playhead, branch: BranchHistoryWithStops): boolean =>
  skippableFolds(branch).some(({ from, end }) => from <= time && time < end);

/** A fold, with the last whole ms of its recorded part. */
type RecordedFold = Fold & { readonly end: number };

const isLongEnough = ({ from, end }: RecordedFold): boolean => end - from >= MIN_SKIPPED_MS;

/** Lists the folds that are long enough for a step. */
function skippableFolds({
  folds,
  tip,
  first,
  stepSize,
}: BranchHistoryWithStops): readonly RecordedFold[] {
  if (stepSize === 'event') return [];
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
    .filter(isLongEnough);
}

/** Returns the first of some folds that has steps to replace. It begins after the step that sums up the news before it. */
function findSkippedFold(
  folds: readonly RecordedFold[],
  branch: BranchHistoryWithStops,
  matches: (fold: RecordedFold) => boolean = () => true,
): RecordedFold | undefined {
  for (const whole of folds) {
    const summaryAt = findSummaryStep(branch.atTime(whole.newsAt), branch)?.moment.world.time ?? 0;
    const [newsAt, from] = [Math.max(whole.newsAt, summaryAt), Math.max(whole.from, summaryAt)];
    const fold = { ...whole, newsAt, from };
    if (isLongEnough(fold) && matches(fold) && hasSteps(fold, branch)) return fold;
  }
  return undefined;
}

/** True if stepping would have stopped inside a fold while that was the end of the run. Real servers do not wait for steps. */
function hasSteps({ from, end }: RecordedFold, branch: BranchHistoryWithStops): boolean {
  if (branch.tip.isObserved) return true;
  for (let before = branch.atTime(from); ;) {
    const moment = branch.peek(before);
    if (moment === before || moment.world.time > end) return false;
    if (isWorthShowing(before.world, moment, branch)) return true;
    if (isRestingPlace(before.world, moment, branch) && wouldStayQuiet(moment, branch)) return true;
    before = moment;
  }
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
