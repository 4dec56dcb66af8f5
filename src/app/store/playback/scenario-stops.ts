import type { Branch, UserCommandAtEvent } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import {
  compareRunPoints,
  isNextEventPast,
  type RunPoint,
} from '../../../core/history/run-point.js';
import type {
  ScenarioOutline,
  StoryItem,
  StoryStop,
} from '../../../teaching/scenarios/story-items.js';
import type { StopExplanation, StopText } from '../../../teaching/scenarios/scenario-stops.js';
import { findMode } from '../modes/mode-stack.js';
import type { AppState } from '../state/app-state.js';
import type { BranchHistory, Playhead } from '../state/playhead.js';

/** The fields that hold a run's stops. While a run opens, the store still has those of the previous run. */
export type StopsOwner = Pick<AppState, 'runDescription' | 'modeStack'>;

type OpenRun = StopsOwner & Pick<AppState, 'branch' | 'liveSource'>;

/** Returns the stops of the open scenario, or of a bug's demonstration, which has no description. */
export const outlineOf = ({ runDescription, modeStack }: StopsOwner): ScenarioOutline | undefined =>
  runDescription === null ? findMode(modeStack, 'counterexample')?.outline : runDescription.outline;

/** The action at which a branch leaves the scenario's script; undefined if it never does. */
export function departureFromScript(
  { script }: ScenarioOutline,
  { actions }: Branch,
): UserCommandAtEvent | undefined {
  const shared = actions.findIndex((action, i) => action !== script[i]);
  const [own, scripted] = [actions[shared], script[shared < 0 ? actions.length : shared]];
  return own !== undefined && own.after <= (scripted?.after ?? Infinity) ? own : scripted;
}

/** The start, the stops and the end of the open scenario, up to the visitor's first action. */
export function activeStops(run: OpenRun): readonly StoryStop[] {
  const outline = outlineOf(run);
  if (outline === undefined || run.liveSource !== null) return [];
  const departure = departureFromScript(outline, run.branch);
  if (departure === undefined) return outline.stops;
  return outline.stops.filter(
    ({ at, events = 0 }) => at <= departure.timed.at && events <= departure.after,
  );
}

/**
 * Returns whether playback follows a scenario's stops, which it does unless the user has left the script or activated a
 * tool.
 */
export function isFollowingScenarioStops(state: AppState): boolean {
  const { branch, liveSource, tool } = state;
  const outline = outlineOf(state);
  if (outline === undefined || liveSource !== null || tool !== null) return false;
  return departureFromScript(outline, branch) === undefined;
}

/**
 * The playhead's place among the stops. `nextEventAt` is in ms. Of several stops at one moment, it is at the one whose
 * number is nearest to `nearNumber`.
 */
export function playheadPositionAmongStops(
  run: OpenRun,
  { moment, time, highlightProgress, readingMs, slotProgress }: Playhead,
  nextEventAt: () => number,
  nearNumber = Infinity,
): Pick<AppState, 'lastStop' | 'isAtStop'> {
  const outline = outlineOf(run);
  const hasActed =
    outline !== undefined &&
    (departureFromScript(outline, run.branch)?.after ?? Infinity) < moment.world.events;
  const { world } = moment;
  const isPassed = (stop: StoryStop): boolean =>
    stop.at < time || compareRunPoints(stop, { at: world.time, events: world.events }) < 0;
  // A stop comes after its events, and after their highlight animations.
  const isComplete = (stop: StoryStop): boolean =>
    highlightProgress === undefined && isNextEventPast(stop, world, nextEventAt());
  const isReached = (stop: StoryStop): boolean =>
    isPassed(stop) || (stop.at === time && (hasActed || isComplete(stop)));
  const stops = activeStops(run);
  const last = stops.findLast(isReached) ?? null;
  const isLeaving = hasActed || (readingMs ?? slotProgress) !== undefined;
  if (last === null || isPassed(last) || isLeaving) return { lastStop: last, isAtStop: false };
  const nearest = stops.find(
    (stop) => stop.number >= nearNumber && compareRunPoints(stop, last) === 0,
  );
  return { lastStop: nearest ?? last, isAtStop: true };
}

/**
 * Returns the stop whose text is the headline, or null. There is none while a tool such as Predict is active, because
 * the text could reveal the answer.
 */
export const currentStop = ({ lastStop, isAtStop, tool }: AppState): StoryStop | null =>
  isAtStop && tool === null ? lastStop : null;

/** True for a stop whose text is generated from the events that led to it, as in a paused run. */
export const explainsEvents = (explains: StopExplanation | undefined): boolean =>
  explains === 'step' || explains === 'event';

/** Like `explainsEvents`, for the current stop. One that names a cycle has the picture of its events too. */
export const showsEventsOfStop = (state: AppState): boolean =>
  state.recap?.kind === 'cycle' || explainsEvents(currentStop(state)?.explains);

/** Returns the written text for which the current stop's picture was made, or null if the run decides the picture. */
export function picturedStopText(state: AppState): StopText | null {
  const stop = currentStop(state);
  if (stop === null || stop.explains) return null;
  const text = stop.original ?? stop;
  return text.title === undefined ? null : text;
}

/** Returns the stop after the playhead, or null if the scenario has ended or playback no longer follows its stops. */
export function nextStop(state: AppState): StoryStop | null {
  if (!isFollowingScenarioStops(state)) return null;
  return activeStops(state).find(({ number }) => number > (state.lastStop?.number ?? -1)) ?? null;
}

/** Returns the last stop before the playhead, or null. */
export function previousStop(state: AppState): StoryStop | null {
  const { lastStop, isAtStop } = state;
  if (lastStop === null || !isAtStop) return lastStop;
  return activeStops(state).findLast(({ number }) => number < lastStop.number) ?? null;
}

/** True if another stop has the same moment, so that the moment alone does not identify this one. */
export const sharesMoment = (run: StopsOwner, stop: StoryStop): boolean =>
  (outlineOf(run)?.stops ?? []).some((one) => one !== stop && compareRunPoints(one, stop) === 0);

/** Returns the next or previous stop if it shares the current stop's moment, as an answer does with its question. */
export function stopAtSameMoment(state: AppState, direction: 1 | -1): StoryStop | null {
  const current = currentStop(state);
  const other = current && (direction === 1 ? nextStop(state) : previousStop(state));
  return current && other && compareRunPoints(current, other) === 0 ? other : null;
}

/** Returns the moment at a stop, or the branch's latest moment if the branch has not got that far. */
export function momentAtStop(stop: RunPoint, { atTime, first, peek }: BranchHistory): Moment {
  const last = atTime(stop.at);
  if (stop.events === undefined || last.world.events <= stop.events) return last;
  let moment = stop.at === 0 ? first() : atTime(stop.at - 1);
  while (moment.world.events < stop.events) moment = peek(moment);
  return moment;
}

/** True if playback has reached an item of the Story. Merged events count as reached from their first event. */
export function isItemReached(item: StoryItem, { moment: { world }, lastStop }: AppState): boolean {
  if (item.kind !== 'stop') return item.first.event <= world.events;
  // A lesson's marks are never `lastStop`, because playback does not stop at them.
  if (lastStop === null) return item.at <= world.time && (item.events ?? 0) <= world.events;
  return item.number <= lastStop.number;
}
