import type { LessonProgress } from './app-state.js';
import type { StoredTraceFiles } from './stored-trace-files.js';

/** A key of `sessionStorage`. */
export const LAST_RUN_STORAGE_KEY = 'raftarium.run';

/** The start of a detour, which the run's file does not contain. */
export interface StoredDetour {
  /** The index of the branch that was left, since branches get new ids when a run is opened. */
  readonly branch: number;
  readonly events: number;
  readonly time: number;
  /** A `PanelTab`, or a name that an earlier release has stored. */
  readonly tab: string;
  /** The lesson that was left, as a file, and the progress in it. */
  readonly lesson: readonly [file: string, progress: LessonProgress] | null;
}

/** The run that a tab keeps across a reload. */
export interface SavedBrowserTab {
  readonly playing: boolean;
  /** The text of a run file, or the files of a recorded run. */
  readonly run: string | StoredTraceFiles;
  /** The page's address at that time; empty if another tab handed the run over. */
  readonly url: string;
  /** The file of the run to which the user could return. */
  readonly previousRun: string | null;
  readonly detour: StoredDetour | null;
}

/** The form in storage, where a tab of an earlier release may have left it. */
type StoredTab = readonly [
  playing: boolean,
  run: string | StoredTraceFiles,
  url: string,
  previousRun?: string | null,
  detour?: StoredDetour | null,
];

/** Throws if the browser has no room for the run, or forbids storage. */
export function writeSavedBrowserTab({
  playing,
  run,
  url,
  previousRun,
  detour,
}: SavedBrowserTab): void {
  const stored: StoredTab = [playing, run, url, previousRun, detour];
  sessionStorage.setItem(LAST_RUN_STORAGE_KEY, JSON.stringify(stored));
}

/** Removes the saved run from storage, so that one that breaks the page is not opened twice. */
export function takeSavedBrowserTab(): SavedBrowserTab | null {
  try {
    const stored = JSON.parse(
      sessionStorage.getItem(LAST_RUN_STORAGE_KEY) ?? 'null',
    ) as StoredTab | null;
    sessionStorage.removeItem(LAST_RUN_STORAGE_KEY);
    if (stored === null) return null;
    const [playing, run, url, previousRun = null, detour = null] = stored;
    return { playing, run, url, previousRun, detour };
  } catch {
    return null;
  }
}
