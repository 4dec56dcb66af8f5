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
  type LogViewName,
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

/** The two diagrams that make up each view of a stop. */
export const DIAGRAMS_BY_VIEW = {
  cluster: { main: 'cluster', log: 'logs' },
  values: { main: 'cluster', log: 'values' },
  roles: { main: 'cluster', log: 'roles' },
  replication: { main: 'replication', log: 'logs' },
  'space-time': { main: 'space-time', log: 'logs' },
} as const satisfies Record<DrawnView, { main: MainViewName; log: LogViewName }>;

type DrawnView = Exclude<StopView, 'text'>;

const authoredViewOf = (state: AppState): DrawnView =>
  picturesSoFar(state)
    .map(({ view }) => view)
    .findLast((view) => view !== undefined && view !== 'text') ?? 'cluster';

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
    embedding === 'parts' || isCramped ? 'cluster' : DIAGRAMS_BY_VIEW[authoredViewOf(state)].main;
  const view = chosenView ?? ofAuthor;
  if (view !== 'replication') return view;
  // Replication cannot do without the logs.
  return logView === 'logs' && !partsHiddenByLesson(state).includes('log') ? view : 'cluster';
}

/** Returns what is drawn beside the main view. The author decides until the user chooses a view. */
export function logViewOf(state: AppState): LogViewName {
  const isChosen = state.chosenView !== null || state.logView !== 'logs';
  return isChosen ? state.logView : DIAGRAMS_BY_VIEW[authoredViewOf(state)].log;
}

/** Returns the view with which a stop would show the page's diagrams. */
export function stopViewOf(state: AppState): DrawnView {
  const [main, log] = [mainViewOf(state), logViewOf(state)];
  return main === 'cluster' && log !== 'logs' ? log : main;
}

export const showsReplication = (state: AppState): boolean => mainViewOf(state) === 'replication';

/** Returns whether log entries are drawn without their commands. The user's switch applies only to its own view. */
export function showsTermsAlone(state: AppState): boolean {
  const chosen = showsReplication(state) ? state.chosenEntries : null;
  return (chosen ?? picturesSoFar(state).findLast(({ entries }) => entries)?.entries) === 'terms';
}

/**
 * Returns the field with which a saved run opens in Replication, Values or Roles. Lessons, and stops that are saved
 * too, choose for themselves.
 */
export function pictureToSave(state: AppState): { readonly picture?: PictureStyle } {
  const { chosenView, chosenEntries, logView, runDescription } = state;
  const view = stopViewOf(state);
  if (view === 'cluster' || view === 'space-time' || runDescription?.lesson !== undefined)
    return {};
  const entries = view === 'replication' ? chosenEntries : null;
  const isChosen =
    logView !== 'logs' || (chosenView ?? entries ?? runDescription?.name ?? null) !== null;
  return isChosen ? { picture: { view, ...(entries && { entries }) } } : {};
}
