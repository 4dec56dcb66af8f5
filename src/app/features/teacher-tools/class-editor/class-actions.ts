/* What the editor's controls do to the selected item. */
import { scenarioTitle, scenarioWords } from '../../../../i18n/catalogs/scenarios.js';
import { SCENARIO_LIMITS } from '../../../../teaching/scenarios/expectation-validators.js';
import { scenarioToJson } from '../../../../teaching/scenarios/scenario-document.js';
import { MAX_STOPS } from '../../../../teaching/scenarios/scenario-stops.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import { openRunDocumentWithProgress, toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { openClassFromHash } from '../../presenting/class/class-runner.js';
import { ADDS_CURRENT_RUN } from '../../presenting/class/editor-drafts.js';
import { formatClassHash, classItemName } from '../../presenting/class/class-items.js';
import { returnToEditorAfterPresenting } from '../../presenting/class/return-to-editor.js';
import { documentWithStops, introductionOf } from '../../course/scenarios/document-with-stops.js';
import { randomId, type ClassEditor } from './class-editor.js';
import { itemOfCurrentRun } from './current-run-item.js';
import { itemOfEntry, type ClassEntry } from './class-storage.js';
import { countRepeatedStops } from './repeated-stops.js';
import { editableStopsOf, openClassEntry } from './open-entry.js';
import {
  canonicalJson,
  countNumberedStops,
  indexOfStop,
  lastSharedPoint,
  mergeStops,
  trimStops,
  withoutStops,
  withRestoredText,
  withStop,
} from './stop-editing.js';

/** The ID of the entry that was last opened as a run, and that run's origin. */
const CONTINUED_ITEM = textDraftKey('playlist.continued');

export const stopsOf = (page: Raftarium | null): readonly StoryStop[] =>
  page === null ? [] : editableStopsOf(page.store.getState());

/** Returns whether a stop comes later than a scenario file allows, so that the saved item could not be reopened. */
const isTooLate = (stops: readonly StoryStop[]): boolean =>
  stops.some(({ at }) => at > SCENARIO_LIMITS.time);

function runTitleOf({ page }: ClassEditor, entry: ClassEntry): string {
  const item = itemOfEntry(entry);
  if ('scenario' in item)
    return (
      item.title ??
      scenarioTitle(item.scenario, scenarioWords[page.store.getState().preferences.language])
    );
  return 'kind' in item ? item.title : '';
}

/** Saves a scratch store's run with these stops as an entry, and shows them there. A built-in scenario becomes a copy. */
function saveRun(
  editor: ClassEditor,
  entry: ClassEntry,
  scratch: Raftarium,
  stops: readonly StoryStop[],
  title = runTitleOf(editor, entry),
): void {
  const document = documentWithStops(scratch, title, stops);
  const item = itemOfEntry(entry);
  // An item's name needs some text until `pack` has made the copy's link.
  const name = classItemName({ kind: 'run', title, text: 'kind' in item ? item.text : '-' });
  editor.replace({
    id: entry.id,
    name,
    revision: randomId(),
    file: JSON.stringify(scenarioToJson(document)),
  });
  const outline = scratch.store.getState().runDescription?.outline;
  if (document.runDescription && outline)
    scratch.setRunDescription({ ...document.runDescription, outline: { ...outline, stops } });
}

/** Gives the selected run these stops, and selects the one at an index. */
export function setStops(
  editor: ClassEditor,
  stops: readonly StoryStop[],
  index: number,
  title?: string,
): void {
  const { selected, scratch } = editor.state;
  const stop = stops[index] ?? stops.at(-1);
  if (selected === undefined || scratch === null || stop === undefined) return;
  if (isTooLate(stops)) return editor.notify('runTooLong');
  saveRun(editor, selected, scratch, stops, title);
  scratch.goToStop(stop);
}

/** Adds stops to the selected run, in place of any at the same moments. Returns false if there is no room. */
export function saveStop(
  editor: ClassEditor,
  stop: StoryStop,
  ...more: readonly StoryStop[]
): boolean {
  const stops = [stop, ...more].reduce(withStop, stopsOf(editor.state.scratch));
  const fits = countNumberedStops(stops) <= MAX_STOPS;
  editor.notify(fits ? null : 'tooManyStops');
  if (fits) setStops(editor, stops, indexOfStop(stops, stop));
  return fits && !isTooLate(stops);
}

/** Adds a stop without an explanation, because the generated one may not suit the headline that the lecturer types. */
export function addStopAtPlayhead(editor: ClassEditor): void {
  const { selected, scratch } = editor.state;
  if (selected === undefined || scratch === null) return;
  const { time, moment } = scratch.playhead();
  const point = { at: Math.floor(time), events: moment.world.events };
  const existing = stopsOf(scratch)[indexOfStop(stopsOf(scratch), point)];
  if (existing !== undefined) return scratch.goToStop(existing);
  const stop: StoryStop = {
    ...point,
    kind: 'stop',
    place: 'between',
    number: 0,
    explains: 'event',
    why: '',
  };
  if (saveStop(editor, stop))
    editor.notify(editor.state.notice, { id: selected.id, stops: [stop], isAddition: true });
}

export function deleteStop(editor: ClassEditor, index: number): void {
  const { selected, scratch } = editor.state;
  const [stop, rest] = [stopsOf(scratch)[index], withoutStops(stopsOf(scratch), index)];
  if (selected === undefined || stop === undefined) return;
  if (rest === null) return editor.notify('lastStop');
  editor.notify('stopDeleted', { id: selected.id, stops: [stop] });
  setStops(editor, rest, index);
}

/** Deletes all stops before the one at an index, but keeps the title page. */
export function startAtStop(
  editor: ClassEditor,
  index: number,
  notice: 'runTrimmed' | 'runContinues' = 'runTrimmed',
): void {
  const { selected, scratch } = editor.state;
  if (selected === undefined) return;
  // Undo moves the title page back, but must not replace text that is typed on it later.
  const stops = stopsOf(scratch)
    .slice(0, index)
    .map((stop) => (stop.place === 'start' ? withRestoredText(stop) : stop));
  editor.notify(notice, { id: selected.id, stops });
  const rest = trimStops(stopsOf(scratch), index);
  setStops(
    editor,
    rest,
    rest.findIndex(({ place }) => place !== 'start'),
  );
}

/** Replaces the typed text of a stop with its original text. Undo brings the typed text back. */
export function restoreText(editor: ClassEditor, stop: StoryStop): void {
  if (editor.state.selected) editor.notify(null, { id: editor.state.selected.id, stops: [stop] });
  saveStop(editor, withRestoredText(stop));
}

/** Renames the selected item, unless the title is empty. */
export function renameItem(editor: ClassEditor, typed: string): void {
  const { selected, scratch } = editor.state;
  const title = typed.trim();
  if (selected === undefined || scratch === null || title === '') return;
  const [item, stops] = [itemOfEntry(selected), stopsOf(scratch)];
  if (stops.length > 0) setStops(editor, stops, editor.stopIndex, title);
  else editor.replace({ ...selected, name: classItemName({ ...item, title }) });
}

/** Loads the class, and adds the current run if Share has asked for that. */
export async function openClassEditor(editor: ClassEditor): Promise<void> {
  const addsRun = editor.page.drafts.read(ADDS_CURRENT_RUN) === true;
  editor.page.drafts.write(ADDS_CURRENT_RUN, undefined);
  await editor.load();
  if (addsRun) await addCurrentRun(editor);
}

/** Adds the user's run. If it continues the class's last item, the repeated stops are left out. */
export async function addCurrentRun(editor: ClassEditor): Promise<void> {
  const item = await itemOfCurrentRun(
    editor.page,
    editor.state.entries.map((entry) => runTitleOf(editor, entry)),
  );
  if (typeof item === 'string') return editor.notify(item);
  editor.page.drafts.write(CONTINUED_ITEM, undefined);
  const last = editor.state.entries.at(-1);
  const earlier = last && (await openClassEntry(editor.page, last));
  await editor.add([classItemName(item)]);
  const { scratch, selected } = editor.state;
  if (!earlier || scratch === null || selected?.name !== classItemName(item)) return;
  const repeated = countRepeatedStops(earlier, scratch);
  if (repeated > 1) startAtStop(editor, repeated, 'runContinues');
}

const continuationKey = (page: Raftarium, { id }: ClassEntry): string =>
  canonicalJson([id, page.run().origin]);

/** Opens the selected run as the user's own, at the selected moment. From its title, it opens at its end. */
export async function continueRun({
  page,
  state: { selected, scratch },
}: ClassEditor): Promise<void> {
  const end = stopsOf(scratch).at(-1);
  if (selected === undefined || scratch === null || end === undefined) return;
  const { lastStop, isAtStop } = scratch.store.getState();
  if (isAtStop && lastStop?.place === 'start') scratch.goToStop(end);
  const { run, view } = toRunDocument(scratch);
  page.exitAll();
  await openRunDocumentWithProgress(page, { run, view });
  page.drafts.write(CONTINUED_ITEM, continuationKey(page, selected));
}

/** Returns the entry from which the user's run was opened, if any. */
export const continuedEntryOf = (
  page: Raftarium,
  entries: readonly ClassEntry[],
): ClassEntry | undefined =>
  entries.find((entry) => page.drafts.read(CONTINUED_ITEM) === continuationKey(page, entry));

/** Replaces an entry's run with the user's. The stops before the first changed action stay as they are. */
export async function putRunBack(editor: ClassEditor, entry: ClassEntry): Promise<void> {
  const item = await itemOfCurrentRun(editor.page);
  if (typeof item === 'string') return editor.notify(item);
  const before = await openClassEntry(editor.page, entry);
  const after = await openClassEntry(editor.page, { id: '', name: classItemName(item) });
  if (stopsOf(after).length === 0 || isTooLate(stopsOf(after))) return editor.notify('runTooLong');
  const change = lastSharedPoint(before.branch().actions, after.branch().actions);
  const intro = introductionOf(before.store.getState().runDescription);
  const edited = stopsOf(before).map((stop) =>
    stop.place === 'start' ? { ...stop, ...intro } : stop,
  );
  const stops = mergeStops(edited, stopsOf(after), change);
  if (stops.length > MAX_STOPS) return editor.notify('tooManyStops');
  // Stops that were added or deleted earlier belong to the earlier version.
  const id = randomId();
  editor.store.setState(({ changes, undone }) => ({
    changes: changes.map((one) => ('id' in one && one.id === entry.id ? { ...one, id } : one)),
    undone: undone.filter((one) => !('id' in one) || one.id !== entry.id),
  }));
  editor.notify('stopsReplaced', {
    entries: [{ ...entry, id }],
    index: editor.state.entries.findIndex((one) => one.id === entry.id),
  });
  editor.page.drafts.write(CONTINUED_ITEM, undefined);
  saveRun(editor, entry, after, stops);
  await editor.select(
    entry.id,
    Math.max(
      0,
      stops.findIndex((stop) => indexOfStop(edited, stop) < 0),
    ),
  );
}

/** Starts the class at the selected stop. Leaving presenter mode returns to the editor. */
export async function presentClass(editor: ClassEditor): Promise<void> {
  if (!(await editor.pack())) return;
  const {
    page,
    stopIndex,
    state: { entries, selected },
  } = editor;
  const at = Math.max(
    0,
    entries.findIndex(({ id }) => id === selected?.id),
  );
  await openClassFromHash(page, formatClassHash({ items: entries.map(itemOfEntry), at }));
  const stop = stopsOf(page)[stopIndex];
  if (stop !== undefined) page.goToStop(stop);
  returnToEditorAfterPresenting(page);
}

export async function presentClassFromStart(editor: ClassEditor): Promise<void> {
  await editor.select(editor.state.entries[0]?.id);
  await presentClass(editor);
}
