import type { Run } from '../../core/history/run.js';
import type { ValidationProblem } from '../../core/history/validation-problem.js';
import { findReopenProblems, formatRunFile } from '../../formats/run-file.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { awaitsLogConfirmation } from '../store/actions/log-sheet-actions.js';
import type { SuspendedRun } from '../store/state/app-state.js';
import { freePlayRunOf } from '../store/playback/suspended-run.js';
import { isFreePlay } from '../store/modes/mode-stack.js';
import { saveRunForNextVisit } from '../store/runs/last-visit-run.js';
import {
  lastValidDocuments,
  suspendedRunDocument,
  toRunDocument,
} from '../store/runs/run-document.js';
import {
  readSavedBrowserTab,
  writeSavedBrowserTab,
  type StoredFreePlayRuns,
} from '../store/runs/saved-browser-tab.js';
import {
  CLASS_EDITOR_OPEN_DRAFT_KEY,
  LESSON_EDITOR_OPEN_DRAFT_KEY,
  RESULTS_OPEN_DRAFT_KEY,
  UNREAD_LOGS_OPEN_DRAFT_KEY,
} from '../store/state/drafts.js';
import type { Raftarium } from '../store/store.js';
import { traceFilesToStore } from '../store/runs/stored-trace-files.js';
import { pageBaseUrl } from '../urls/page-urls.js';
import { serializeClassSlide, serializeModes } from './stored-modes.js';
import { suspendedClassItem } from '../store/modes/class-item.js';

interface SaveResult {
  /** True if storage now has the open run as it is. */
  readonly isSaved: boolean;
  /** The reasons why the open run has become too long to be opened again. */
  readonly problems: readonly ValidationProblem[];
}

/** Saves the tab's runs for a reload, and the user's own run for the next visit. Only files that can be opened are stored. */
export function saveBrowserTab(
  raftarium: Raftarium,
  { replacesLastVisit = true } = {},
): SaveResult {
  const state = raftarium.store.getState();
  const { playing, previousRun, leaderAttempt, branch, sheet } = state;
  const { chosenView, logView, baseTab, areControlsRequested, wantsToPlay } = state;
  raftarium.drafts.write(LESSON_EDITOR_OPEN_DRAFT_KEY, sheet === 'make' ? true : undefined);
  raftarium.drafts.write(CLASS_EDITOR_OPEN_DRAFT_KEY, sheet === 'class' ? true : undefined);
  raftarium.drafts.write(RESULTS_OPEN_DRAFT_KEY, sheet === 'results' ? true : undefined);
  raftarium.drafts.write(UNREAD_LOGS_OPEN_DRAFT_KEY, awaitsLogConfirmation(state) || undefined);
  const open = raftarium.captureRun();
  const files = new ValidRunFiles();
  // Save a recording's original files, because it cannot be restored from a run file.
  const run =
    traceFilesToStore(raftarium) ?? files.format(open.position.run, toRunDocument(raftarium));
  const { problems } = files;
  const covered = isFreePlay(open.state) ? null : files.formatSuspended(freePlayRunOf(open));
  const isOutgrown = files.problems.length > 0;
  if (run === null) {
    const stored = readSavedBrowserTab();
    if (stored !== null) writeSavedBrowserTab({ ...stored, isOutgrown });
    return { isSaved: false, problems };
  }
  const ownRuns = { covered, ...otherRunsToStore(open, files) };
  const tab = {
    playing,
    run,
    // If the address did not open, this run is not its content, and a reload must try the address again.
    url: hasUnfetchedFile(raftarium) ? pageBaseUrl() : window.location.href,
    previousRun: null,
    modes: serializeModes(raftarium),
    leaderAttempt: leaderAttempt?.branch === branch.id ? leaderAttempt : null,
    choices: { chosenView, logView, baseTab, areControlsRequested, wantsToPlay },
    isOutgrown,
    classSlide: serializeClassSlide(state),
  };
  // If storage is full, the runs that are open matter more than those that the user has left.
  const isWritten =
    writeSavedBrowserTab({ ...tab, ownRuns, previousRun: files.formatSuspended(previousRun) }) ||
    writeSavedBrowserTab({ ...tab, ownRuns: { ...ownRuns, replaced: null, undone: null } });
  const ownFile = isFreePlay(open.state) ? run : covered;
  const hasActed = freePlayRunOf(open).position.run.branches.some(
    ({ actions }) => actions.length > 0,
  );
  if (replacesLastVisit && hasActed && typeof ownFile === 'string') saveRunForNextVisit(ownFile);
  return { isSaved: isWritten && problems.length === 0, problems };
}

/** True while the page reports that a linked lesson or recording could not be fetched. */
export const hasUnfetchedFile = ({ store }: Raftarium): boolean =>
  store.getState().problems.some(({ kind }) => kind === 'not-fetched');

/** Formats runs as files that can be opened. A run that has grown past a limit gets its last valid version, if it has one. */
class ValidRunFiles {
  /** What was wrong with the runs that were formatted so far. */
  problems: readonly ValidationProblem[] = [];

  format(run: Run, document: ScenarioDocument): string | null {
    const file = formatRunFile(document);
    const problems = findReopenProblems(file);
    if (problems.length === 0) {
      lastValidDocuments.set(run, document);
      return file;
    }
    this.problems = [...this.problems, ...problems];
    const lastValid = lastValidDocuments.get(run);
    return lastValid === undefined ? null : formatRunFile(lastValid);
  }

  formatSuspended(suspended: SuspendedRun | null | undefined): string | null {
    const document = suspended && suspendedRunDocument(suspended);
    return document ? this.format(suspended.position.run, document) : null;
  }
}

/**
 * Serializes the runs to which the user can return. Each is replayed when the page opens, so only one is kept for Undo, and one for Redo.
 */
function otherRunsToStore(
  open: SuspendedRun,
  files: ValidRunFiles,
): Omit<StoredFreePlayRuns, 'covered'> {
  const own = freePlayRunOf(open);
  const isWorthKeeping = ({ position, branches }: SuspendedRun): boolean =>
    position.run !== own.position.run && branches.some(({ tip }) => tip.world.events > 0);
  const undone = [open, own].flatMap(({ state }) => state.undoHistory.undone);
  const lectureItem = files.formatSuspended(suspendedClassItem(open.state));
  return {
    ...(lectureItem !== null && { lectureItem }),
    replaced: files.formatSuspended(earlierOwnRuns(own).findLast(isWorthKeeping)),
    undone: files.formatSuspended(
      undone.map(({ after }) => freePlayRunOf(after)).find(isWorthKeeping),
    ),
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
