/* The editor opens an item in a store of its own, so that the lecturer's run stays as it is. */
import type { Moment } from '../../../../core/history/moment.js';
import type { RunPoint } from '../../../../core/history/run-point.js';
import {
  contentOfItem,
  runItemOf,
  type ClassItem,
  type RunItem,
} from '../../../../formats/class-document.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import { hasChallengeGoal } from '../../../../teaching/scenarios/challenge-names.js';
import {
  type StopExplanation,
  STOP_TEXT_LIMITS,
} from '../../../../teaching/scenarios/scenario-stops.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { DEFAULT_RUN_ORIGIN } from '../../../store/runs/default-run.js';
import type { AppState, SenderNote } from '../../../store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../store/store.js';
import {
  documentWithStops,
  openingTextOf,
  momentAtPoint,
} from '../../course/scenarios/document-with-stops.js';
import { openClassItem } from '../../presenting/class/open-class-item.js';
import { chosenPictureOf } from '../../sharing/export/scratch-page.js';
import { extendToConclusion } from './extend-to-conclusion.js';
import { withStop } from './stop-editing.js';
import { shownStyleOf, withDefaultStyles, withShownStyles, withStyle } from './stop-styles.js';

const NO_STOPS: readonly StoryStop[] = [];

export const editableStopsOf = ({ runDescription }: AppState): readonly StoryStop[] =>
  runDescription?.outline === undefined || hasChallengeGoal(runDescription)
    ? NO_STOPS
    : runDescription.outline.stops;

export const stopsOf = (page: Raftarium | null): readonly StoryStop[] =>
  page === null ? NO_STOPS : editableStopsOf(page.store.getState());

/** Returns the moments at the first and the last stop of an open item, or null if it has no stops. */
export function momentsAtEnds(item: Raftarium): readonly [Moment, Moment] | null {
  const [first, last] = [stopsOf(item)[0], stopsOf(item).at(-1)];
  if (first === undefined || last === undefined) return null;
  const [run, { id }] = [item.run(), item.branch()];
  return [momentAtPoint(run, id, first), momentAtPoint(run, id, last)];
}

/** Opens an item's run, logs or comparison in a new store. A lesson is not opened, because that would record progress. */
export async function openForEditing(page: Raftarium, item: ClassItem): Promise<Raftarium> {
  const scratch = await openInScratchStore(page, item);
  prepareForEditing(scratch, item);
  return scratch;
}

/** An item that is about to be added, open in a store of its own. */
interface NewItem {
  readonly scratch: Raftarium;
  /** True if it has gained stops, which are lost unless they are saved. */
  readonly isExtended: boolean;
}

/**
 * Like `openForEditing`, but the run plays on to its conclusion, and a view in `chosen` applies to all its stops.
 * Returns null if the run's scheduled actions last longer than an item may.
 */
export async function openNewItem(
  page: Raftarium,
  item: ClassItem,
  chosen?: ReturnType<typeof chosenPictureOf>,
): Promise<NewItem | null> {
  const scratch = await openInScratchStore(page, item);
  const result = await extendToConclusion(scratch, item);
  if (result === 'too-long') return null;
  scratch.store.setState({ ...chosen });
  prepareForEditing(scratch, item);
  return { scratch, isExtended: result === 'extended' };
}

async function openInScratchStore(page: Raftarium, item: ClassItem): Promise<Raftarium> {
  const scratch = createRaftarium(DEFAULT_RUN_ORIGIN, page.store.getState().preferences);
  const { document, logSheet } = contentOfItem(item);
  if (logSheet !== undefined) scratch.showLogSheet(logSheet);
  else if (!('lesson' in item) && document?.runDescription?.lesson === undefined)
    await openClassItem(scratch, item, 1, () => {});
  if ('comparison' in item) scratch.setComparison(item.comparison);
  return scratch;
}

function prepareForEditing(scratch: Raftarium, item: ClassItem): void {
  giveStopsTheirStyles(scratch);
  if ('run' in item) keepOwnTitle(scratch, item.title);
  const { senderNote } = scratch.store.getState();
  if (senderNote !== null) turnNoteIntoStop(scratch, senderNote);
  scratch.select(null);
}

/** Saving gives a run the title of its item. If the run has another one, that stays as the headline of its title page. */
function keepOwnTitle(scratch: Raftarium, itemTitle: string): void {
  const { runDescription } = scratch.store.getState();
  if (runDescription?.title == null) return;
  if (ownTitleOf(scratch) !== itemTitle)
    scratch.setRunDescription({ headline: runDescription.title, ...runDescription });
}

function giveStopsTheirStyles(scratch: Raftarium): void {
  const state = scratch.store.getState();
  const { runDescription } = state;
  if (runDescription?.outline === undefined) return;
  const outline = {
    ...runDescription.outline,
    stops: withShownStyles(runDescription.outline.stops, state),
  };
  scratch.setRunDescription({ ...runDescription, outline });
  scratch.store.setState({ chosenView: null, chosenEntries: null, logView: 'logs' });
}

function explanationAt(
  { recap, moment, preferences }: AppState,
  { events = moment.world.events }: RunPoint,
): StopExplanation {
  if (recap?.kind === 'cycle' && events === moment.world.events) return 'result';
  return preferences.stepSize === 'round' ? 'step' : 'event';
}

/** Returns a new stop in the style that a store shows. The page generates its text. */
export const newStopAt = ({ store }: Raftarium, point: RunPoint): StoryStop =>
  withStyle(
    {
      ...point,
      kind: 'stop',
      place: 'between',
      number: 0,
      explains: explanationAt(store.getState(), point),
    },
    shownStyleOf(store.getState()),
  );

/** Makes a note the explanation of the stop at its moment, because a saved item has stops but no note. */
export function turnNoteIntoStop(
  scratch: Raftarium,
  { text, events }: Pick<SenderNote, 'text' | 'events'>,
): void {
  const { runDescription, preferences } = scratch.store.getState();
  const stops = stopsOf(scratch);
  if (runDescription?.outline === undefined || stops.length === 0) return;
  const [run, { id }] = [scratch.run(), scratch.branch()];
  const stop =
    stops.find((one) => momentAtPoint(run, id, one).world.events === events) ??
    newStopAt(scratch, { at: run.at(id, events).world.time, events });
  const written = stop.place === 'start' ? openingTextOf(runDescription).why : stop.why;
  const why = `${text}\n${localizeText(written ?? '', preferences.language)}`
    .trim()
    .slice(0, STOP_TEXT_LIMITS.why);
  scratch.setSenderNote(null);
  showStops(scratch, ownTitleOf(scratch), withStop(stops, { ...stop, why }));
}

/** Returns the title that a store's run has of its own, or an empty text. */
export function ownTitleOf({ store }: Raftarium): string {
  const { runDescription, preferences } = store.getState();
  return localizeText(runDescription?.title ?? '', preferences.language);
}

/** Gives a scratch store's run a title and these stops, and returns it as an item. A built-in scenario becomes a copy. */
export function showStops(
  scratch: Raftarium,
  title: string,
  edited: readonly StoryStop[],
): RunItem {
  const stops = withDefaultStyles(edited);
  const { picture: _, ...document } = documentWithStops(scratch, title, stops);
  const outline = scratch.store.getState().runDescription?.outline;
  if (document.runDescription && outline)
    scratch.setRunDescription({ ...document.runDescription, outline: { ...outline, stops } });
  return runItemOf(title, document);
}
