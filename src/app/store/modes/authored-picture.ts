import type { PictureNeeds } from '../../../teaching/scenarios/picture-needs.js';
import { lessonGoalOf, lessonProgressOf, type AppState } from '../state/app-state.js';

/**
 * Lists the pictures of a lesson's steps or a scenario's stops, up to the current one. Between two stops, that is the
 * later one, so that the picture does not change on arrival. A scenario's start has the picture of its first stop.
 */
function picturesSoFar({
  runDescription,
  tool,
  lastStop,
  isAtStop,
}: AppState): readonly PictureNeeds[] {
  if (runDescription === null || lessonGoalOf(tool) !== undefined) return [];
  const { lesson, outline } = runDescription;
  const stopNumber = Math.max(1, (lastStop?.number ?? 0) + (isAtStop ? 0 : 1));
  const reached = lesson
    ? lesson.parts.flatMap(({ steps }) => steps).slice(0, (lessonProgressOf(tool)?.step ?? 0) + 1)
    : (outline?.stops.filter(({ number }) => number <= stopNumber) ?? []);
  return reached.flatMap(({ picture }) => picture ?? []);
}

/** Returns whether log entries are drawn without their commands. */
export const showsTermsAlone = (state: AppState): boolean =>
  picturesSoFar(state).findLast(({ entries }) => entries)?.entries === 'terms';
