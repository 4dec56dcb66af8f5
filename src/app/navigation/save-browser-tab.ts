import { formatRunFile } from '../../formats/run-file.js';
import { asksAboutUnreadText } from '../store/actions/log-sheet-actions.js';
import type { SuspendedRun } from '../store/state/app-state.js';
import { freePlayRunOf } from '../store/playback/suspended-run.js';
import { isFreePlay } from '../store/modes/mode-stack.js';
import { saveRunForNextVisit } from '../store/runs/last-visit-run.js';
import { suspendedRunDocument, toRunDocument } from '../store/runs/run-document.js';
import {
  writeSavedBrowserTab,
  type SavedBrowserTab,
  type StoredFreePlayRuns,
} from '../store/runs/saved-browser-tab.js';
import {
  CLASS_EDITOR_OPEN_DRAFT_KEY,
  LESSON_EDITOR_OPEN_DRAFT_KEY,
  UNREAD_LOGS_OPEN_DRAFT_KEY,
} from '../store/state/drafts.js';
import type { Raftarium } from '../store/store.js';
import { traceFilesToStore } from '../store/runs/stored-trace-files.js';
import { pageBaseUrl } from '../urls/page-urls.js';
import { serializeModes } from './stored-modes.js';
import { suspendedClassItem } from '../store/modes/class-item.js';

/** Saves the tab's runs for a reload, and the user's own run for the next visit. Returns the open run as it was saved, or null if there is no room for it. */
export function saveBrowserTab(
  raftarium: Raftarium,
  { replacesLastVisit = true } = {},
): SavedBrowserTab['run'] | null {
  const state = raftarium.store.getState();
  const { playing, previousRun, leaderAttempt, branch, sheet } = state;
  const { chosenView, logView, baseTab, areControlsRequested, wantsToPlay } = state;
  raftarium.drafts.write(LESSON_EDITOR_OPEN_DRAFT_KEY, sheet === 'make' ? true : undefined);
  raftarium.drafts.write(CLASS_EDITOR_OPEN_DRAFT_KEY, sheet === 'class' ? true : undefined);
  raftarium.drafts.write(UNREAD_LOGS_OPEN_DRAFT_KEY, asksAboutUnreadText(state) || undefined);
  // Save a recording's original files, because it cannot be restored from a run file.
  const run = traceFilesToStore(raftarium) ?? formatRunFile(toRunDocument(raftarium));
  const open = raftarium.captureRun();
  const ownRuns = ownRunsToStore(open);
  const tab = {
    playing,
    run,
    // If the address did not open, this run is not its content, and a reload must try the address again.
    url: hasUnfetchedFile(raftarium) ? pageBaseUrl() : window.location.href,
    previousRun: null,
    modes: serializeModes(raftarium),
    leaderAttempt: leaderAttempt?.branch === branch.id ? leaderAttempt : null,
    choices: { chosenView, logView, baseTab, areControlsRequested, wantsToPlay },
  };
  // If storage is full, retry without the least important runs.
  const isSaved =
    writeSavedBrowserTab({ ...tab, ownRuns, previousRun: fileOf(previousRun) }) ||
    writeSavedBrowserTab({ ...tab, ownRuns: { ...ownRuns, replaced: null, undone: null } }) ||
    writeSavedBrowserTab(tab);
  const ownFile = isFreePlay(open.state) ? run : ownRuns.covered;
  const hasActed = freePlayRunOf(open).position.run.branches.some(
    ({ actions }) => actions.length > 0,
  );
  if (replacesLastVisit && hasActed && typeof ownFile === 'string') saveRunForNextVisit(ownFile);
  return isSaved ? run : null;
}

/** True while the page reports that a linked lesson or recording could not be fetched. */
export const hasUnfetchedFile = ({ store }: Raftarium): boolean =>
  store.getState().problems.some(({ kind }) => kind === 'not-fetched');

function fileOf(suspended: SuspendedRun | null | undefined): string | null {
  const document = suspended && suspendedRunDocument(suspended);
  return document ? formatRunFile(document) : null;
}

/**
 * Serializes the user's own runs. Each is replayed when the page opens, so only one is kept for Undo, and one for Redo.
 */
function ownRunsToStore(open: SuspendedRun): StoredFreePlayRuns {
  const own = freePlayRunOf(open);
  const isWorthKeeping = ({ position, branches }: SuspendedRun): boolean =>
    position.run !== own.position.run && branches.some(({ tip }) => tip.world.events > 0);
  const undone = [open, own].flatMap(({ state }) => state.undoHistory.undone);
  const lectureItem = fileOf(suspendedClassItem(open.state));
  return {
    ...(lectureItem !== null && { lectureItem }),
    covered: isFreePlay(open.state) ? null : fileOf(own),
    replaced: fileOf(earlierOwnRuns(own).findLast(isWorthKeeping)),
    undone: fileOf(undone.map(({ after }) => freePlayRunOf(after)).find(isWorthKeeping)),
  };
}

/**
 * Returns the user's own run as it was before each action, oldest first. A run that a scenario suspended has its own
 * Undo history, which is included.
 */
function earlierOwnRuns({ state }: SuspendedRun): readonly SuspendedRun[] {
  const runs = new Set(state.undoHistory.done.map(({ before }) => freePlayRunOf(before)));
  return [...runs].flatMap((own) => [...earlierOwnRuns(own), own]);
}
