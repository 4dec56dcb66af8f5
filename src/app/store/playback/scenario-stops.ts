import type { Branch, UserCommandAtEvent } from '../../../core/history/run-source.js';
import type { ScenarioOutline, StoryStop } from '../../../teaching/story/story-items.js';
import type { AppState } from '../state/app-state.js';
import type { Playhead } from '../state/playhead.js';

type OpenRun = Pick<AppState, 'runDescription' | 'branch' | 'liveSource'>;

/** The action at which a branch leaves the scenario's script; undefined if it never does. */
function departureFromScript(
  { script }: ScenarioOutline,
  { actions }: Branch,
): UserCommandAtEvent | undefined {
  const shared = actions.findIndex((action, i) => action !== script[i]);
  const [own, scripted] = [actions[shared], script[shared < 0 ? actions.length : shared]];
  return own !== undefined && own.after <= (scripted?.after ?? Infinity) ? own : scripted;
}

/** The start, the stops and the end of the open scenario, up to the visitor's first action. */
export function activeStops({ runDescription, branch, liveSource }: OpenRun): readonly StoryStop[] {
  const outline = runDescription?.outline;
  if (outline === undefined || liveSource !== null) return [];
  const until = departureFromScript(outline, branch)?.timed.at ?? Infinity;
  return outline.stops.filter(({ at }) => at <= until);
}

/**
 * Returns whether playback follows a scenario's stops, which it does unless the user has left the script or activated a
 * tool.
 */
export function isFollowingScenarioStops({
  runDescription,
  branch,
  liveSource,
  tool,
}: AppState): boolean {
  const outline = runDescription?.outline;
  if (outline === undefined || liveSource !== null || tool !== null) return false;
  return departureFromScript(outline, branch) === undefined;
}

/** The playhead's place among the stops. `nextEventAt` is in ms. */
export function playheadPositionAmongStops(
  run: OpenRun,
  { moment, time, highlightProgress, readingMs }: Playhead,
  nextEventAt: () => number,
): Pick<AppState, 'lastStop' | 'isAtStop'> {
  const outline = run.runDescription?.outline;
  const hasActed =
    outline !== undefined &&
    (departureFromScript(outline, run.branch)?.after ?? Infinity) < moment.world.events;
  // A stop comes after all events of its millisecond, and after their highlight animations.
  const isComplete = () => highlightProgress === undefined && nextEventAt() > time;
  const isReached = ({ at }: StoryStop) => at < time || (at === time && (hasActed || isComplete()));
  const lastStop = activeStops(run).findLast(isReached) ?? null;
  return { lastStop, isAtStop: lastStop?.at === time && !hasActed && readingMs === undefined };
}

/**
 * Returns the stop whose text is the headline, or null. There is none while a tool such as Predict is active, because
 * the text could reveal the answer.
 */
export const currentStop = ({ lastStop, isAtStop, tool }: AppState): StoryStop | null =>
  isAtStop && tool === null ? lastStop : null;

/** Returns the stop after the playhead, or null if the scenario has ended or playback no longer follows its stops. */
export function nextStop(state: AppState): StoryStop | null {
  if (!isFollowingScenarioStops(state)) return null;
  return activeStops(state).find(({ at }) => at > (state.lastStop?.at ?? -1)) ?? null;
}

/**
 * Returns the time in ms up to which the Story tab's rows count as reached. It can be later than the last event,
 * because a scenario stop can lie between two events.
 */
export const storyReachedUntilMs = ({ moment, lastStop }: AppState): number =>
  Math.max(moment.world.time, lastStop?.at ?? 0);
