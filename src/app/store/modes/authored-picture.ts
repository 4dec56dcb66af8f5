import { stepsOfLesson } from '../../../teaching/scenarios/run-description.js';
import type {
  PictureNeeds,
  PictureStyle,
  StopView,
} from '../../../teaching/scenarios/picture-needs.js';
import {
  lessonGoalOf,
  lessonProgressOf,
  type AppState,
  type MainViewName,
} from '../state/app-state.js';
import { partsHiddenByLesson } from './lesson-view.js';

/**
 * Lists the pictures of a lesson's steps or a scenario's stops, up to the current one. Between two stops, that is the
 * later one, so that the picture does not change on arrival. By default, a scenario's start has the picture of its first stop.
 */
function picturesSoFar({
  runDescription,
  tool,
  lastStop,
  isAtStop,
}: AppState): readonly PictureNeeds[] {
  if (runDescription === null || lessonGoalOf(tool) !== undefined) return [];
  const { lesson, outline } = runDescription;
  const stopNumber = Math.max(
    lastStop?.picture ? 0 : 1,
    (lastStop?.number ?? 0) + (isAtStop ? 0 : 1),
  );
  const reached = lesson
    ? stepsOfLesson(lesson).slice(0, (lessonProgressOf(tool)?.step ?? 0) + 1)
    : (outline?.stops.filter(({ number }) => number <= stopNumber) ?? []);
  return reached.flatMap(({ picture }) => picture ?? []);
}

const isDiagram = (view: StopView | undefined): view is MainViewName =>
  view !== undefined && view !== 'text';

/** Returns whether the current stop is a page of text. */
export const showsTextAlone = ({ lastStop, isAtStop, tool, embedding }: AppState): boolean =>
  isAtStop && lastStop?.picture?.view === 'text' && tool === null && embedding !== 'parts';

/**
 * Returns the view that is shown: the user's choice, or else the author's. An embed with `parts` ignores the author's,
 * and so does a built-in scenario that has no room for Replication.
 */
export function mainViewOf(state: AppState): MainViewName {
  const { chosenView, embedding, logView, runDescription, tooLargeForReplication } = state;
  const isCramped = runDescription?.name !== undefined && runDescription === tooLargeForReplication;
  const ofAuthor =
    embedding === 'parts' || isCramped
      ? undefined
      : picturesSoFar(state)
          .map(({ view }) => view)
          .findLast(isDiagram);
  const view = chosenView ?? ofAuthor ?? 'cluster';
  if (view !== 'replication') return view;
  // Replication cannot do without the logs.
  return logView === 'logs' && !partsHiddenByLesson(state).includes('log') ? view : 'cluster';
}

export const showsReplication = (state: AppState): boolean => mainViewOf(state) === 'replication';

/** Returns whether log entries are drawn without their commands. The user's switch applies only to its own view. */
export function showsTermsAlone(state: AppState): boolean {
  const chosen = showsReplication(state) ? state.chosenEntries : null;
  return (chosen ?? picturesSoFar(state).findLast(({ entries }) => entries)?.entries) === 'terms';
}

/** Returns the field with which a saved run opens in Replication. Lessons, and stops that are saved too, choose for themselves. */
export function pictureToSave(state: AppState): { readonly picture?: PictureStyle } {
  const { chosenView, chosenEntries: entries, runDescription } = state;
  if (!showsReplication(state) || runDescription?.lesson !== undefined) return {};
  const isChosen = (chosenView ?? entries ?? runDescription?.name ?? null) !== null;
  return isChosen ? { picture: { view: 'replication', ...(entries && { entries }) } } : {};
}
