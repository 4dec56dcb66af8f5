/* What the editor's controls do to the selected item. */
import { scenarioTitle, scenarioWords } from '../../../i18n/catalogs/scenarios.js';
import { SCENARIO_LIMITS } from '../../../teaching/scenarios/expectation-validators.js';
import { scenarioToJson } from '../../../teaching/scenarios/scenario-document.js';
import { MAX_STOPS } from '../../../teaching/scenarios/scenario-stops.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import { textDraftKey } from '../../store/state/drafts.js';
import { openRunDocumentWithProgress, toRunDocument } from '../../store/runs/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { openLectureFromHash } from '../presenter/lecture-runner.js';
import { formatPlaylistHash, playlistItemName } from '../presenter/playlist.js';
import { returnToPlanAfterPresenting } from '../presenter/return-to-plan.js';
import { documentWithStops } from '../scenarios/document-with-stops.js';
import { randomId, type ClassPlan } from './class-plan.js';
import { itemOfCurrentRun } from './current-run-item.js';
import { itemOfEntry, type PlanEntry } from './plan-storage.js';
import { editableStopsOf, openPlanEntry } from './open-entry.js';
import {
  canonicalJson,
  hasTypedText,
  indexOfStop,
  lastSharedPoint,
  mergeStops,
  withoutStop,
  withRestoredText,
  withStop,
} from './stop-editing.js';

/** The ID of the entry that was last opened as a run, and that run's origin. */
const CONTINUED_ITEM = textDraftKey('playlist.continued');

const stopsOf = (page: Raftarium | null): readonly StoryStop[] =>
  page === null ? [] : editableStopsOf(page.store.getState());

/** Returns whether a stop comes later than a scenario file allows, so that the saved item could not be reopened. */
const isTooLate = (stops: readonly StoryStop[]): boolean =>
  stops.some(({ at }) => at > SCENARIO_LIMITS.time);

function runTitleOf({ page }: ClassPlan, entry: PlanEntry): string {
  const item = itemOfEntry(entry);
  if ('scenario' in item)
    return scenarioTitle(item.scenario, scenarioWords[page.store.getState().preferences.language]);
  return 'kind' in item ? item.title : '';
}

/** Saves a scratch store's run with these stops as an entry, and shows them there. A built-in scenario becomes a copy. */
function saveRun(
  plan: ClassPlan,
  entry: PlanEntry,
  scratch: Raftarium,
  stops: readonly StoryStop[],
  title = runTitleOf(plan, entry),
): void {
  const document = documentWithStops(scratch, title, stops);
  const item = itemOfEntry(entry);
  // An item's name needs some text until `pack` has made the copy's link.
  const name = playlistItemName({ kind: 'run', title, text: 'kind' in item ? item.text : '-' });
  plan.replace({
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
function setStops(
  plan: ClassPlan,
  stops: readonly StoryStop[],
  index: number,
  title?: string,
): void {
  const { selected, scratch } = plan.state;
  const stop = stops[index] ?? stops.at(-1);
  if (selected === undefined || scratch === null || stop === undefined) return;
  if (isTooLate(stops)) return plan.notify('runTooLong');
  saveRun(plan, selected, scratch, stops, title);
  scratch.goToStop(stop);
}

/** Adds a stop to the selected run, or replaces the stop at the same moment. Returns false if there is no room. */
export function saveStop(plan: ClassPlan, stop: StoryStop): boolean {
  const stops = withStop(stopsOf(plan.state.scratch), stop);
  const fits = stops.filter(({ place }) => place === 'between').length <= MAX_STOPS;
  plan.notify(fits ? null : 'tooManyStops');
  if (fits) setStops(plan, stops, indexOfStop(stops, stop));
  return fits;
}

export function addStopAtPlayhead(plan: ClassPlan): void {
  if (plan.state.scratch === null) return;
  const { time, moment } = plan.state.scratch.playhead();
  const point = { at: Math.floor(time), events: moment.world.events };
  const stops = stopsOf(plan.state.scratch);
  saveStop(
    plan,
    stops[indexOfStop(stops, point)] ?? {
      ...point,
      kind: 'stop',
      place: 'between',
      number: 0,
      explains: 'event',
    },
  );
}

export function deleteStop(plan: ClassPlan, index: number): void {
  const { selected, scratch } = plan.state;
  const [stop, rest] = [stopsOf(scratch)[index], withoutStop(stopsOf(scratch), index)];
  if (selected === undefined || stop === undefined) return;
  if (rest === null) return plan.notify('lastStop');
  plan.notify('stopDeleted', { id: selected.id, stop });
  setStops(plan, rest, index);
}

/** Replaces the typed text of a stop with its original text. Undo brings the typed text back. */
export function restoreText(plan: ClassPlan, stop: StoryStop): void {
  if (plan.state.selected) plan.notify(null, { id: plan.state.selected.id, stop });
  saveStop(plan, withRestoredText(stop));
}

/** Puts back the stop or item that was removed last. */
export async function undoRemoval(plan: ClassPlan): Promise<void> {
  const { removals, selected, scratch } = plan.state;
  const removal = removals.at(-1);
  if (removal === undefined) return;
  plan.store.setState({ removals: removals.slice(0, -1) });
  if ('entry' in removal) return plan.insert([removal.entry], removal.index);
  if (!plan.state.entries.some(({ id }) => id === removal.id)) return;
  if (removal.id !== selected?.id || scratch === null) await plan.select(removal.id);
  if (plan.state.selected?.id !== removal.id) return;
  const stops = stopsOf(plan.state.scratch);
  const newer = stops[indexOfStop(stops, removal.stop)];
  if (!saveStop(plan, newer && hasTypedText(newer) ? newer : removal.stop))
    plan.store.setState({ removals });
}

/** Renames the selected item, unless the title is empty. */
export function renameItem(plan: ClassPlan, typed: string): void {
  const { selected, scratch } = plan.state;
  const title = typed.trim();
  if (selected === undefined || scratch === null || title === '') return;
  const [item, stops] = [itemOfEntry(selected), stopsOf(scratch)];
  if (stops.length > 0) setStops(plan, stops, plan.stopIndex, title);
  else if ('kind' in item)
    plan.replace({ ...selected, name: playlistItemName({ ...item, title }) });
}

export async function addCurrentRun(plan: ClassPlan): Promise<void> {
  const item = await itemOfCurrentRun(plan.page);
  if (typeof item === 'string') return plan.notify(item);
  plan.page.drafts.write(CONTINUED_ITEM, undefined);
  await plan.add([playlistItemName(item)]);
}

const continuationKey = (page: Raftarium, { id }: PlanEntry): string =>
  canonicalJson([id, page.run().origin]);

/** Opens the selected run as the user's own, at the selected moment. From its title, it opens at its end. */
export async function continueRun({
  page,
  state: { selected, scratch },
}: ClassPlan): Promise<void> {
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
  entries: readonly PlanEntry[],
): PlanEntry | undefined =>
  entries.find((entry) => page.drafts.read(CONTINUED_ITEM) === continuationKey(page, entry));

/** Replaces an entry's run with the user's. The stops before the first changed action stay as they are. */
export async function putRunBack(plan: ClassPlan, entry: PlanEntry): Promise<void> {
  const item = await itemOfCurrentRun(plan.page);
  if (typeof item === 'string') return plan.notify(item);
  const before = await openPlanEntry(plan.page, entry);
  const after = await openPlanEntry(plan.page, { id: '', name: playlistItemName(item) });
  if (stopsOf(after).length === 0 || isTooLate(stopsOf(after))) return plan.notify('runTooLong');
  const change = lastSharedPoint(before.branch().actions, after.branch().actions);
  const why = documentWithStops(before, '', stopsOf(before)).runDescription?.watch ?? '';
  const edited = stopsOf(before).map((stop) => (stop.place === 'start' ? { ...stop, why } : stop));
  const stops = mergeStops(edited, stopsOf(after), change);
  if (stops.length > MAX_STOPS) return plan.notify('tooManyStops');
  // Stops that were deleted earlier belong to the earlier version.
  const id = randomId();
  plan.store.setState(({ removals }) => ({
    removals: removals.map((one) => ('id' in one && one.id === entry.id ? { ...one, id } : one)),
  }));
  plan.notify('stopsReplaced', {
    entry: { ...entry, id },
    index: plan.state.entries.findIndex((one) => one.id === entry.id),
  });
  plan.page.drafts.write(CONTINUED_ITEM, undefined);
  saveRun(plan, entry, after, stops);
  await plan.select(
    entry.id,
    Math.max(
      0,
      stops.findIndex((stop) => indexOfStop(edited, stop) < 0),
    ),
  );
}

/** Starts the class at the selected stop. Leaving presenter mode returns to the plan. */
export async function presentPlan(plan: ClassPlan): Promise<void> {
  if (!(await plan.pack())) return;
  const {
    page,
    stopIndex,
    state: { entries, selected },
  } = plan;
  const at = Math.max(
    0,
    entries.findIndex(({ id }) => id === selected?.id),
  );
  await openLectureFromHash(page, formatPlaylistHash({ items: entries.map(itemOfEntry), at }));
  const stop = stopsOf(page)[stopIndex];
  if (stop !== undefined) page.goToStop(stop);
  returnToPlanAfterPresenting(page);
}
