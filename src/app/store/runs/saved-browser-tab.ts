import type { NodeId } from '../../../core/raft/node.js';
import { upgradeBrowserTab } from '../../../formats/migrations/records/browser-tab.js';
import type { LogSheet } from '../../../teaching/log-questions/log-sheet.js';
import type {
  AppState,
  CounterexampleSubject,
  MakeLeaderAttempt,
  LessonProgress,
  PanelTab,
  SheetToReopen,
} from '../state/app-state.js';
import { LAST_RUN_STORAGE_KEY, readStored, writeStored } from '../util/browser-storage.js';
import type { StoredTraceFiles } from './stored-trace-files.js';

/** The start of a detour, which the run's file does not contain. */
export interface StoredDetour {
  readonly mode: 'detour';
  /** The index of the branch that was left, since branches get new ids when a run is opened. */
  readonly branch: number;
  readonly events: number;
  readonly time: number;
  readonly stopNumber?: number | undefined;
  readonly tab: PanelTab;
  /** The lesson that was left, as a file, and the progress in it. */
  readonly lesson: readonly [file: string, progress: LessonProgress] | null;
}

/** A mode that the run's file does not contain. */
export type StoredMode =
  | { readonly mode: 'counterexample'; readonly subject: CounterexampleSubject }
  | { readonly mode: 'demonstration'; readonly leftSheet: SheetToReopen }
  | StoredDetour
  | { readonly mode: 'predict'; readonly answerCount: number; readonly correctCount: number }
  | { readonly mode: 'by-hand' }
  | { readonly mode: 'viewpoint'; readonly node: NodeId };

/** What identifies a class's slide, besides the address and the position in the item's run. */
export interface StoredClassSlide {
  readonly isClosing: boolean;
  /** The answers that are still hidden, if the item is a question about logs. */
  readonly hiddenAnswers: LogSheet['hidden'] | null;
}

/** The choices of the user that a reload keeps. */
export type StoredChoices = Pick<
  AppState,
  'chosenView' | 'logView' | 'baseTab' | 'areControlsRequested' | 'wantsToPlay'
>;

/** The files of the user's own runs, other than the open one. */
export interface StoredFreePlayRuns {
  /** The run to which Exit returns. */
  readonly covered: string | null;
  /** The run to which Undo returns. */
  readonly replaced: string | null;
  /** The run to which Redo returns. */
  readonly undone: string | null;
  /** The item to which Exit returns first, if the open run is a detour from a class. This name is stored. */
  readonly lectureItem?: string;
}

/** The text of a run file, or the files of a recorded run. */
export type SavedRun = string | StoredTraceFiles;

/** The run that a tab keeps across a reload. */
export interface SavedBrowserTab {
  readonly playing: boolean;
  readonly run: SavedRun;
  /** The page's address at that time; empty if another tab handed the run over. */
  readonly url: string;
  /** The file of `AppState.previousRun`, such as a changed scenario that the user has left. */
  readonly previousRun: string | null;
  /** The active modes, the outermost first. */
  readonly modes: readonly StoredMode[];
  /** The user's own runs; absent if there was no room for them. */
  readonly ownRuns?: StoredFreePlayRuns | null;
  /** The last use of Make leader, if it belongs to the open branch. */
  readonly leaderAttempt?: MakeLeaderAttempt | null;
  readonly choices?: StoredChoices | null;
  /** True if a run had grown past the limits of a file, so that an earlier version of it was saved. */
  readonly isOutgrown?: boolean | null;
  readonly classSlide?: StoredClassSlide | null;
}

/** A tab is stored as the list of these fields. Add a new one at the end. */
const STORED_FIELDS = [
  'playing',
  'run',
  'url',
  'previousRun',
  'modes',
  'ownRuns',
  'leaderAttempt',
  'choices',
  'isOutgrown',
  'classSlide',
] as const satisfies readonly (keyof SavedBrowserTab)[];

/** Returns false if the browser has no room for the run, or forbids storage. */
export const writeSavedBrowserTab = (tab: SavedBrowserTab): boolean =>
  writeStored(
    'session',
    LAST_RUN_STORAGE_KEY,
    STORED_FIELDS.map((field) => tab[field] ?? null),
  );

export function readSavedBrowserTab(): SavedBrowserTab | null {
  const stored = readStored('session', LAST_RUN_STORAGE_KEY);
  if (!Array.isArray(stored) || stored[1] == null) return null;
  const values = upgradeBrowserTab(stored);
  const fields: object = Object.fromEntries(STORED_FIELDS.map((field, i) => [field, values[i]]));
  return fields as SavedBrowserTab;
}

/** Lists all runs of a tab, starting with the user's own. */
export function listSavedRuns({ run, previousRun, ownRuns }: SavedBrowserTab): readonly SavedRun[] {
  const { covered, lectureItem, replaced, undone } = ownRuns ?? {};
  return [covered, run, lectureItem, replaced, undone, previousRun].filter((one) => one != null);
}
