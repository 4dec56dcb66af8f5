/* What the editor's controls do to the stops of the selected item. */
import type { ClassItem } from '../../../../formats/class-document.js';
import { scenarioTitle, scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import type { StopView } from '../../../../teaching/scenarios/picture-needs.js';
import { MAX_STOPS } from '../../../../teaching/scenarios/scenario-stops.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { startOfClusterAt } from '../../../../teaching/story/opening.js';
import type { Raftarium } from '../../../store/store.js';
import { draftStopsFrom } from '../../presenting/class/own-run-stops.js';
import type { ClassEditor, EditorNotice } from './class-editor.js';
import { showStops, stopsOf, newStopAt } from './scratch-item.js';
import {
  countNumberedStops,
  indexOfStop,
  trimStops,
  withOpening,
  withStop,
  withoutStop,
  withStopDuplicated,
} from './stop-editing.js';
import { shownStyleOf, withStyle } from './stop-styles.js';

/** Returns the title that a run keeps when its stops are saved. */
export function runTitleOf({ page }: ClassEditor, item: ClassItem): string {
  const words = scenarioWords[page.store.getState().preferences.language];
  return item.title ?? ('scenario' in item ? scenarioTitle(item.scenario, words) : '');
}

/** Returns why an item cannot have these stops, or null if it can. */
export function findStopsProblem(
  stops: readonly StoryStop[],
): 'runTooLong' | 'tooManyStops' | null {
  if (stops.length === 0 || stops.some(({ at }) => at > SCENARIO_LIMITS.time)) return 'runTooLong';
  return countNumberedStops(stops) > MAX_STOPS ? 'tooManyStops' : null;
}

/** Gives the selected run these stops, and selects the one at an index. */
function setStops(
  editor: ClassEditor,
  stops: readonly StoryStop[],
  stop: number,
  notice: EditorNotice | null = null,
): void {
  const { selected, scratch } = editor.state;
  if (selected === undefined || scratch === null) return;
  const problem = findStopsProblem(stops);
  if (problem !== null) return editor.notify(problem);
  editor.saveSelected(showStops(scratch, runTitleOf(editor, selected.item), stops), {
    stop,
    notice,
  });
}

/** Saves an edited stop of the selected run, or a new one. */
export function saveStop(editor: ClassEditor, stop: StoryStop): void {
  const stops = withStop(stopsOf(editor.state.scratch), stop);
  setStops(editor, stops, indexOfStop(stops, stop));
}

export function addStopAtPlayhead(editor: ClassEditor): void {
  const { scratch } = editor.state;
  if (scratch === null) return;
  const { time, moment } = scratch.playhead();
  const point = { at: Math.floor(time), events: moment.world.events };
  const existing = stopsOf(scratch)[indexOfStop(stopsOf(scratch), point)];
  if (existing === undefined) saveStop(editor, newStopAt(scratch, point));
  else scratch.goToStop(existing);
}

export function duplicateStop(editor: ClassEditor, index: number): void {
  setStops(
    editor,
    withStopDuplicated(stopsOf(editor.state.scratch), index),
    index + 1,
    'stopDuplicated',
  );
}

/** Gives a view to all stops of the selected run. */
export function applyViewToItem(editor: ClassEditor, view: StopView): void {
  const stops = stopsOf(editor.state.scratch).map((stop) => withStyle(stop, { view }));
  setStops(editor, stops, editor.place.stop, 'viewApplied');
}

export function deleteStop(editor: ClassEditor, index: number): void {
  const rest = withoutStop(stopsOf(editor.state.scratch), index);
  if (rest === null) editor.notify('lastStop');
  else setStops(editor, rest, index, 'stopDeleted');
}

/** Deletes all stops before the one at an index, but keeps the title page. */
export function startAtStop(editor: ClassEditor, index: number): void {
  const rest = trimStops(stopsOf(editor.state.scratch), index);
  setStops(
    editor,
    rest,
    rest.findIndex(({ place }) => place !== 'start'),
    'runTrimmed',
  );
}

/** Returns the number of the event at which an open item's cluster begins, or null if the item starts there. */
export function findMissingOpening(item: Raftarium): number | null {
  const events = stopsOf(item)[0]?.events ?? 0;
  const start = startOfClusterAt(item.branch(), events);
  return start < events ? start : null;
}

/** Drafts the stops before the first one of the selected run, and moves its title page to the start of its cluster. */
export async function restoreOpening(editor: ClassEditor): Promise<void> {
  const { scratch } = editor.state;
  const start = scratch && findMissingOpening(scratch);
  if (scratch === null || start === null) return;
  const outline = await draftStopsFrom(scratch, start);
  if (outline === null || scratch !== editor.state.scratch) return;
  const style = shownStyleOf(scratch.store.getState());
  const opening = outline.stops.map((stop) => withStyle(stop, style));
  setStops(editor, withOpening(stopsOf(scratch), opening), 0, 'openingRestored');
}
