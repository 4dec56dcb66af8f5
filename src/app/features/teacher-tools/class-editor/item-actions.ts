/* What the editor's controls do to the items of the class on the screen. */
import {
  findItemCountProblems,
  logSlideOfItem,
  type ClassItem,
  type LogsItem,
} from '../../../../formats/class-document.js';
import type { LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import { visibleSenderNote } from '../../../store/actions/view-actions.js';
import { openRunDocumentWithProgress, toRunDocument } from '../../../store/runs/run-document.js';
import { textDraftKey } from '../../../store/state/drafts.js';
import type { Raftarium } from '../../../store/store.js';
import { formatLogSheetHash } from '../../../urls/log-sheet-hash.js';
import { LOGS_HASH_PREFIX } from '../../../urls/page-urls.js';
import { openingTextOf } from '../../course/scenarios/document-with-stops.js';
import { createId, withItem, withoutItem } from '../../presenting/my-classes/stored-class.js';
import { chosenPictureOf } from '../../sharing/export/scratch-page.js';
import type { ClassEditor, ClassEntry, EditorNotice } from './class-editor.js';
import { itemOfCurrentRun } from './current-run-item.js';
import { distinctTitle } from './distinct-title.js';
import { findItemStart } from './item-start.js';
import {
  openForEditing,
  openNewItem,
  ownTitleOf,
  showStops,
  stopsOf,
  turnNoteIntoStop,
} from './scratch-item.js';
import { findMissingOpening, findStopsProblem, runTitleOf } from './stop-actions.js';
import {
  canonicalJson,
  hasTypedWords,
  indexOfStop,
  lastSharedPoint,
  mergeStops,
} from './stop-editing.js';
import { shownStyleOf } from './stop-styles.js';

/** The ID of the item that was last opened as a run, and that run's origin. */
const CONTINUED_ITEM = textDraftKey('playlist.continued');

/** Appends an item, and selects it. The title of the lecturer's own item is then selected for typing. */
export async function addItem(
  editor: ClassEditor,
  item: ClassItem,
  notice: EditorNotice | null = null,
): Promise<void> {
  const problems = findItemCountProblems(editor.class.order.length + 1);
  if (problems.length > 0) return editor.page.showProblems(problems);
  const itemId = createId();
  await editor.change(withItem(editor.class, itemId, item), { itemId, stop: 0, notice });
  if ('run' in item || 'logs' in item) editor.store.setState({ itemToName: itemId });
}

/** Adds the item from a link. It stays as it was linked, unless its run needs more stops to reach its conclusion. */
export async function addLinkedItem(editor: ClassEditor, item: ClassItem): Promise<void> {
  const opened = await openNewItem(editor.page, item);
  if (opened === null) return editor.notify('runTooLong');
  const { scratch, isExtended } = opened;
  const stops = stopsOf(scratch);
  const savesStops = isExtended && findStopsProblem(stops) === null;
  await addItem(editor, savesStops ? showStops(scratch, runTitleOf(editor, item), stops) : item);
}

export function moveItem(editor: ClassEditor, id: string, to: number): Promise<void> {
  const order = withoutItem(editor.class, id).order.toSpliced(to, 0, id);
  return editor.change({ ...editor.class, order });
}

export function removeItem(editor: ClassEditor, id: string): Promise<void> {
  const rest = withoutItem(editor.class, id);
  const itemId = rest.order[editor.class.order.indexOf(id)] ?? rest.order.at(-1) ?? '';
  return editor.change(rest, { itemId, stop: 0, notice: 'itemRemoved' });
}

/** Renames the selected item, unless the title is empty. */
export function renameItem(editor: ClassEditor, typed: string): void {
  const { selected, scratch } = editor.state;
  const [title, stops] = [typed.trim(), stopsOf(scratch)];
  if (selected === undefined || scratch === null || title === '') return;
  if ('logs' in selected.item) return saveLogsItem(editor, { ...selected.item, title });
  const hasTitlePage = 'run' in selected.item && findStopsProblem(stops) === null;
  editor.saveSelected(
    hasTitlePage ? showStops(scratch, title, stops) : { ...selected.item, title },
  );
}

/** Adds the logs that "Ask about any logs" showed last. */
export async function addTypedLogs(editor: ClassEditor): Promise<void> {
  const { logSheet } = editor.page.store.getState();
  if (logSheet === null) return;
  const { title, headline } = editor.words.logs;
  await addItem(editor, {
    title: distinctTitle(
      title,
      editor.entries.map(({ item }) => item.title ?? ''),
    ),
    headline,
    logs: logsTextOf(logSheet),
  });
}

export const logsTextOf = (sheet: LogSheet): string =>
  formatLogSheetHash(sheet).slice(LOGS_HASH_PREFIX.length);

/** Saves the selected logs, and shows their first page. */
export function saveLogsItem(editor: ClassEditor, item: LogsItem): void {
  editor.state.scratch?.showLogSheet(logSlideOfItem(item));
  editor.saveSelected(item);
}

/** Adds the user's run, with a note on its current moment. An opening that earlier items show is left out. */
export async function addCurrentRun(
  editor: ClassEditor,
  note = visibleSenderNote(editor.page.store.getState()) ?? '',
): Promise<void> {
  const { page, entries } = editor;
  const earlier = await Promise.all(entries.map((entry) => openForEditing(page, entry.item)));
  const taken = entries.map((entry) => runTitleOf(editor, entry.item));
  const { events } = page.playhead().moment.world;
  const item = itemOfCurrentRun(page, taken, (start) => {
    const later = findItemStart(page, start, earlier);
    // The moment of the note must stay in the item.
    return note === '' || later.world.events <= events ? later : start;
  });
  if (typeof item === 'string') return editor.notify(item);
  const chosen = chosenPictureOf(page.store.getState());
  const added = (await openNewItem(page, item, chosen))?.scratch;
  if (added === undefined) return editor.notify('runTooLong');
  page.drafts.write(CONTINUED_ITEM, undefined);
  if (note !== '') turnNoteIntoStop(added, { text: note, events });
  const hasChosenView = chosen.chosenView !== null || chosen.logView !== 'logs';
  const isBuiltIn = 'scenario' in item && note === '' && !hasChosenView;
  const savesStops = !isBuiltIn && findStopsProblem(stopsOf(added)) === null;
  const isUntitled = 'run' in item && ownTitleOf(page) === '';
  const isShortened = isUntitled && findMissingOpening(added) !== null;
  await addItem(
    editor,
    savesStops ? showStops(added, runTitleOf(editor, item), stopsOf(added)) : item,
    isShortened ? 'openingLeftOut' : null,
  );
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
  await openRunDocumentWithProgress(page, {
    run,
    view,
    picture: shownStyleOf(scratch.store.getState()),
  });
  page.drafts.write(CONTINUED_ITEM, continuationKey(page, selected));
}

/** Returns the entry from which the user's run was opened, if any. */
export const continuedEntryOf = ({ page, entries }: ClassEditor): ClassEntry | undefined =>
  entries.find((entry) => page.drafts.read(CONTINUED_ITEM) === continuationKey(page, entry));

/** Replaces an entry's run with the user's. The stops before the first changed action stay as they are. */
export async function putRunBack(editor: ClassEditor, { id, item }: ClassEntry): Promise<void> {
  const current = itemOfCurrentRun(editor.page);
  if (typeof current === 'string') return editor.notify(current);
  const before = await openForEditing(editor.page, item);
  const chosen = chosenPictureOf(editor.page.store.getState());
  const after = (await openNewItem(editor.page, current, chosen))?.scratch;
  if (after === undefined) return editor.notify('runTooLong');
  const change = lastSharedPoint(before.branch().actions, after.branch().actions);
  const intro = openingTextOf(before.store.getState().runDescription);
  const edited = stopsOf(before).map((stop) =>
    stop.place === 'start' ? { ...stop, ...intro } : stop,
  );
  const stops = mergeStops(edited, stopsOf(after), change);
  const problem = findStopsProblem(stopsOf(after)) ?? findStopsProblem(stops);
  if (problem !== null) return editor.notify(problem);
  editor.page.drafts.write(CONTINUED_ITEM, undefined);
  await editor.change(
    withItem(editor.class, id, showStops(after, runTitleOf(editor, item), stops)),
    {
      itemId: id,
      stop: Math.max(
        0,
        stops.findIndex((stop) => indexOfStop(edited, stop) < 0),
      ),
      notice: {
        replacedStops: edited.filter(hasTypedWords).length - stops.filter(hasTypedWords).length,
      },
    },
  );
}
