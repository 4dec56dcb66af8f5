import { SavedRunReplayer } from '../../core/history/saved-run-replayer.js';
import { inflateFromBase64Url } from '../../formats/deflate-base64url.js';
import { parseRunFile } from '../../formats/run-file.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { loadWithProgress } from '../store/runs/load-with-progress.js';
import { openRunDocumentWithProgress } from '../store/runs/run-document.js';
import { LESSON_EDITOR_OPEN_DRAFT_KEY } from '../store/state/drafts.js';
import type { Raftarium } from '../store/store.js';
import type { SavedBrowserTab } from '../store/runs/saved-browser-tab.js';
import { restoreModes } from './stored-modes.js';
import { isRecordedRun, type StoredTraceFiles } from '../store/runs/stored-trace-files.js';
import { MAX_OPENED_BYTES, openUserFiles } from '../features/explore/open-files/open-files.js';
import { loadLesson } from '../features/course/lesson/lazy.js';

function parseStoredFile(file: SavedBrowserTab['run'] | null | undefined): ScenarioDocument | null {
  const result = typeof file === 'string' ? parseRunFile(file, file.length) : null;
  return result?.ok === true ? result.value : null;
}

/** Opens a saved run, if there is one. Returns whether it was opened. */
async function reopen(
  raftarium: Raftarium,
  document: ScenarioDocument | null,
  isOwn: boolean,
): Promise<boolean> {
  if (document === null) return false;
  const problems = await openRunDocumentWithProgress(raftarium, document, undefined, isOwn);
  return problems?.length === 0;
}

/** The run that was open, if it is the user's own. */
function openOwnRunOf({ run, modes, ownRuns }: SavedBrowserTab): ScenarioDocument | null {
  const isInLesson = modes.some((one) => one.mode === 'detour' && one.lesson !== null);
  if (ownRuns?.covered != null || isInLesson) return null;
  const document = parseStoredFile(run);
  return document?.runDescription === undefined ? document : null;
}

/**
 * Restores the user's own run, and the runs that Undo, Redo and Setup can return to. Call it before opening any other
 * run. Returns whether the user had a run of their own.
 */
export async function restoreFreePlayRuns(
  raftarium: Raftarium,
  tab: SavedBrowserTab,
): Promise<boolean> {
  const { ownRuns } = tab;
  if (await reopen(raftarium, parseStoredFile(tab.previousRun), false))
    raftarium.returnToFreePlay();
  const replaced = parseStoredFile(ownRuns?.replaced);
  let hasOwnRun = false;
  for (const document of [replaced, openOwnRunOf(tab) ?? parseStoredFile(ownRuns?.covered)]) {
    if (!(await reopen(raftarium, document, true))) continue;
    // The first restored run replaces the default run, which the user never saw, so Undo must not return to it.
    if (!hasOwnRun) raftarium.clearUndoHistory();
    hasOwnRun = true;
  }
  if (await reopen(raftarium, parseStoredFile(ownRuns?.undone), true)) raftarium.undo();
  return hasOwnRun;
}

/** Reopens the class item that the tab's last run had suspended. Returns whether there was one. */
export async function restoreClassItem(
  raftarium: Raftarium,
  tab: SavedBrowserTab,
): Promise<boolean> {
  if (!(await reopen(raftarium, parseStoredFile(tab.ownRuns?.lectureItem), false))) return false;
  const { runDescription } = raftarium.store.getState();
  if (runDescription?.lesson !== undefined)
    (await loadLesson()).resumeLesson(raftarium, runDescription);
  return true;
}

/**
 * Reopens the tab's last run, and resumes playback if it was playing. Call `restoreFreePlayRuns` first, and pass its result
 * as `hasOwnRun`. Returns whether the run is open.
 */
export async function restoreSavedBrowserTab(
  raftarium: Raftarium,
  tab: SavedBrowserTab,
  hasOwnRun = false,
): Promise<boolean> {
  const { playing, run, modes, leaderAttempt, choices } = tab;
  if (typeof run !== 'string') return restoreTraceFiles(raftarium, run, tab);
  const isOpen =
    openOwnRunOf(tab) === null ? await reopen(raftarium, parseStoredFile(run), false) : hasOwnRun;
  if (!isOpen) return false;
  const { runDescription } = raftarium.store.getState();
  const wasEditing = raftarium.drafts.read(LESSON_EDITOR_OPEN_DRAFT_KEY) === true;
  if (runDescription?.lesson !== undefined && !wasEditing) {
    (await loadLesson()).resumeLesson(raftarium, runDescription);
    // The lesson opens its step again, without the branch of a detour.
    await restoreModes(
      raftarium,
      modes.filter(({ mode }) => mode !== 'detour'),
    );
  } else {
    if (leaderAttempt) raftarium.restoreLeaderAttempt(leaderAttempt);
    await restoreModes(raftarium, modes);
    restoreChoices(raftarium, choices);
    if (playing) raftarium.play();
  }
  if (wasEditing) raftarium.toggleSheet('make');
  return true;
}

function restoreChoices({ store }: Raftarium, choices: SavedBrowserTab['choices']): void {
  if (!choices) return;
  const wantsToPlay = choices.wantsToPlay || store.getState().playing;
  store.setState({ ...choices, tab: choices.baseTab, wantsToPlay });
}

/**
 * Reads recorded files again and restores the position and the user's branches. If the files could not be kept, the
 * page says so.
 */
async function restoreTraceFiles(
  raftarium: Raftarium,
  { names, packed, cluster, branches, branch, events, noDisk, split }: StoredTraceFiles,
  { modes, choices }: SavedBrowserTab,
): Promise<boolean> {
  const texts = await Promise.all(
    (packed ?? []).map((one) => inflateFromBase64Url(one, MAX_OPENED_BYTES)),
  );
  const files = names.flatMap((name, i) => {
    const text = texts[i];
    return typeof text === 'string' ? new File([text], name) : [];
  });
  if (files.length < names.length) {
    raftarium.showProblems([{ kind: 'not-kept', files: names.join(', ') }]);
    return false;
  }
  if (!(await openUserFiles(raftarium, files))) return false;
  const { goToTraceCluster, judgeTraceAgain } = await import('../store/runs/open-traces.js');
  const unanswered = raftarium.run();
  if ((noDisk ?? split) !== undefined && isRecordedRun(unanswered))
    await judgeTraceAgain(raftarium, unanswered, { noDisk, split });
  const opened = raftarium.run();
  if (!isRecordedRun(opened)) return false;
  await goToTraceCluster(raftarium, opened, cluster);
  const run = raftarium.run();
  // Repeats the user's actions.
  await loadWithProgress(raftarium, new SavedRunReplayer(run).play(branches));
  raftarium.clearUndoHistory();
  raftarium.goToBranch(run.branches[branch]?.id ?? 0);
  raftarium.seekEvent(events);
  await restoreModes(raftarium, modes);
  restoreChoices(raftarium, choices);
  // Open Inspect on a simulated branch, because that tab shows how the branch differs from the recording.
  if (branch > 0) raftarium.selectTab('inspect');
  return true;
}
