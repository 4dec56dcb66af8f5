import { SavedRunReplayer } from '../../core/history/saved-run-replayer.js';
import type { ValidationProblem } from '../../core/history/validation-problem.js';
import { inflateFromBase64Url } from '../../formats/deflate-base64url.js';
import { parseRunFile } from '../../formats/run-file.js';
import { loadWithProgress } from '../store/runs/load-with-progress.js';
import { openRunDocumentWithProgress } from '../store/runs/run-document.js';
import { LESSON_EDITOR_OPEN_DRAFT_KEY } from '../store/state/drafts.js';
import type { Raftarium } from '../store/store.js';
import type { SavedBrowserTab, SavedRun } from '../store/runs/saved-browser-tab.js';
import { restoreModes } from './stored-modes.js';
import {
  isRecordedRun,
  keepPackedFiles,
  type StoredTraceFiles,
} from '../store/runs/stored-trace-files.js';
import { MAX_OPENED_BYTES, openUserFiles } from '../features/explore/open-files/open-files.js';
import { loadLesson } from '../features/course/lesson/lazy.js';

/** Reopens the runs of a saved tab, and notes those that do not open. */
export class BrowserTabRestorer {
  /** The runs that are invalid, or whose loading the user has stopped. */
  readonly unopened: SavedRun[] = [];
  readonly problems: ValidationProblem[] = [];
  /** True once a run of the user's own has been restored. */
  hasOwnRun = false;
  readonly #raftarium: Raftarium;
  readonly #tab: SavedBrowserTab;
  /** The file of the run that was open, if it is the user's own, and whether it opened once that has been tried. */
  readonly #ownFile: string | null;
  #isOwnFileOpen: boolean | undefined;

  constructor(raftarium: Raftarium, tab: SavedBrowserTab) {
    this.#raftarium = raftarium;
    this.#tab = tab;
    this.#ownFile = openOwnRunOf(tab);
  }

  /** Restores the user's own run, and the runs that Undo, Redo and Setup can return to. Call it before opening any other run. */
  async restoreFreePlayRuns(): Promise<void> {
    const { ownRuns, previousRun } = this.#tab;
    if (await this.#reopen(previousRun, false)) this.#raftarium.returnToFreePlay();
    for (const file of [ownRuns?.replaced, this.#ownFile ?? ownRuns?.covered]) {
      if (!(await this.#reopen(file, true))) continue;
      // The first restored run replaces the default run, which the user never saw, so Undo must not return to it.
      if (!this.hasOwnRun) this.#raftarium.clearUndoHistory();
      this.hasOwnRun = true;
    }
    if (await this.#reopen(ownRuns?.undone, true)) this.#raftarium.undo();
  }

  /** Reopens the class item that the tab's last run had suspended. Returns whether there was one. */
  async restoreClassItem(): Promise<boolean> {
    if (!(await this.#reopen(this.#tab.ownRuns?.lectureItem, false))) return false;
    const { runDescription } = this.#raftarium.store.getState();
    if (runDescription?.lesson !== undefined)
      (await loadLesson()).resumeLesson(this.#raftarium, runDescription);
    return true;
  }

  /** Reopens the tab's last run, and resumes playback if it was playing. Returns whether the run is open. */
  async restoreOpenRun(): Promise<boolean> {
    const [raftarium, tab] = [this.#raftarium, this.#tab];
    const { playing, run, modes, leaderAttempt, choices } = tab;
    if (typeof run !== 'string') {
      const isOpen = await restoreTraceFiles(raftarium, run, tab);
      if (run.packed === null)
        this.problems.push({ kind: 'not-kept', files: run.names.join(', ') });
      else if (!isOpen) this.unopened.push(run);
      return isOpen;
    }
    if (!(this.#isOwnFileOpen ?? (await this.#reopen(run, this.#ownFile !== null)))) return false;
    const { runDescription } = raftarium.store.getState();
    const wasEditing = raftarium.drafts.read(LESSON_EDITOR_OPEN_DRAFT_KEY) === true;
    if (runDescription?.lesson !== undefined && !wasEditing) {
      const { resumeLesson, asTrialLesson } = await loadLesson();
      const isTrial = modes.some(
        (one) => one.mode === 'demonstration' && one.leftSheet.sheet === 'make',
      );
      resumeLesson(raftarium, isTrial ? asTrialLesson(runDescription) : runDescription);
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

  /** Opens a saved run, if there is one. Returns whether it was opened. */
  async #reopen(file: string | null | undefined, isOwn: boolean): Promise<boolean> {
    if (file == null) return false;
    const parsed = parseRunFile(file, file.length);
    const problems = parsed.ok
      ? await openRunDocumentWithProgress(this.#raftarium, parsed.value, undefined, isOwn)
      : parsed.problems;
    const isOpen = problems?.length === 0;
    if (file === this.#ownFile) this.#isOwnFileOpen = isOpen;
    this.problems.push(...(problems ?? []));
    if (!isOpen) this.unopened.push(file);
    return isOpen;
  }
}

/** The file of the run that was open, if it is the user's own. */
function openOwnRunOf({ run, modes, ownRuns }: SavedBrowserTab): string | null {
  const isInLesson = modes.some((one) => one.mode === 'detour' && one.lesson !== null);
  if (ownRuns?.covered != null || isInLesson || typeof run !== 'string') return null;
  const parsed = parseRunFile(run, run.length);
  return parsed.ok && parsed.value.runDescription !== undefined ? null : run;
}

function restoreChoices({ store }: Raftarium, choices: SavedBrowserTab['choices']): void {
  if (!choices) return;
  const wantsToPlay = choices.wantsToPlay || store.getState().playing;
  store.setState({ ...choices, tab: choices.baseTab, wantsToPlay });
}

/** Reads recorded files again and restores the position and the user's branches. Returns whether all of it is open. */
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
  if (files.length < names.length || !(await openUserFiles(raftarium, files))) return false;
  const { goToTraceCluster, judgeTraceAgain } = await import('../store/runs/open-traces.js');
  const unanswered = raftarium.run();
  if ((noDisk ?? split) !== undefined && isRecordedRun(unanswered))
    await judgeTraceAgain(raftarium, unanswered, { noDisk, split });
  const opened = raftarium.run();
  if (!isRecordedRun(opened)) return false;
  keepPackedFiles(opened, packed);
  await goToTraceCluster(raftarium, opened, cluster);
  const run = raftarium.run();
  // Repeats the user's actions.
  const replay = new SavedRunReplayer(run).play(branches);
  if ((await loadWithProgress(raftarium, replay)) === null) return false;
  raftarium.clearUndoHistory();
  raftarium.goToBranch(run.branches[branch]?.id ?? 0);
  raftarium.seekEvent(events);
  await restoreModes(raftarium, modes);
  restoreChoices(raftarium, choices);
  // Open Inspect on a simulated branch, because that tab shows how the branch differs from the recording.
  if (branch > 0) raftarium.selectTab('inspect');
  return true;
}
