import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import { DEFAULT_RUN_ORIGIN } from '../../store/default-run.js';
import { type RunPosition } from '../../store/app-state.js';
import type { Raftarium } from '../../store/store.js';

import { lessonNameInUrl, scenarioNameInUrl } from './page-urls.js';
import { openRunFromUrl } from './open-url.js';
import { loadLesson } from '../lesson/lazy.js';

/** The state stored with an entry in the browser's history. */
interface HistoryEntry {
  /** Increases with each entry, so the direction is known. */
  readonly at: number;
  /** The number of the run, in the order in which they were opened. */
  readonly run: number;
  /** True if a dialog, sheet, tab or view was opened over the run. Back closes that first. */
  readonly isOver: boolean;
}

export const isOwnHistoryEntry = (state: unknown): state is HistoryEntry =>
  typeof state === 'object' && state !== null && 'isOver' in state;

/** Makes the browser's Back close what is open, then return to the run before this one. Forward leads to it again. */
export function syncWithBrowserHistory(raftarium: Raftarium): void {
  const { store } = raftarium;
  const { history } = window;
  const positionByRun = new Map<number, RunPosition>();
  let run = raftarium.run();
  let isReturning = false;
  let current: HistoryEntry = isOwnHistoryEntry(history.state)
    ? history.state
    : { at: 0, run: 0, isOver: false };
  history.replaceState(current, '');

  function pushEntry(changed: Partial<HistoryEntry>): void {
    current = { ...current, ...changed, at: current.at + 1 };
    // If the user typed a new URL, the browser has already added an entry.
    if (isOwnHistoryEntry(history.state)) history.pushState(current, '');
    else history.replaceState(current, '');
  }

  store.subscribe((state, before) => {
    if (raftarium.run() !== run) {
      run = raftarium.run();
      const exited = raftarium.lastExitPosition();
      if (isReturning || exited === null || isSameLesson(state.subject, exited.subject)) return;
      positionByRun.set(current.run, exited);
      pushEntry({ run: current.run + 1, isOver: false });
    } else if (!current.isOver && state.sheet !== null && before.sheet === null) {
      pushEntry({ isOver: true });
    }
  });

  async function returnTo(runNumber: number): Promise<void> {
    const position = positionByRun.get(runNumber);
    isReturning = true;
    if (position !== undefined) {
      raftarium.restorePosition(position);
    } else if (scenarioNameInUrl() !== null || lessonNameInUrl() !== null) {
      await openRunFromUrl(raftarium);
    } else if (store.getState().previousRun !== null) raftarium.returnToPreviousRun();
    else raftarium.startNewRun(DEFAULT_RUN_ORIGIN);
    isReturning = false;
    const { subject } = store.getState();
    if (subject?.lesson !== undefined) (await loadLesson()).resumeLesson(raftarium, subject);
  }

  window.addEventListener('popstate', ({ state }) => {
    if (!isOwnHistoryEntry(state)) return;
    const before = current;
    current = state;
    if (current.run !== before.run) {
      positionByRun.set(before.run, raftarium.simulatedPosition());
      void returnTo(current.run);
      return;
    }
    if (current.at > before.at) return;
    // It was closed already, so this press is meant for the entry before.
    if (store.getState().sheet === null) history.back();
    else raftarium.toggleSheet(null);
  });
}

/** True if two runs are parts of the same lesson. */
const isSameLesson = (a: RunSubject | null, b: RunSubject | null) =>
  a?.lesson !== undefined && a.lesson.parts === b?.lesson?.parts;
