import type { Subject } from '../../../teaching/scenarios/document.js';
import { opening } from '../../store/default-run.js';
import { tabOf, type Place, type State } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';

import { isApart } from '../../ui/has-side-panel.js';
import { lessonAsked, scenarioAsked } from './address.js';
import { openAddress } from './open-address.js';
import { loadLesson } from '../lesson/lazy.js';

/** The state stored with an entry in the browser's history. */
interface Visit {
  /** Increases with each entry, so the direction is known. */
  readonly at: number;
  /** The number of the run, in the order in which they were opened. */
  readonly run: number;
  /** True if a dialog, sheet, tab or view was opened over the run. Back closes that first. */
  readonly isOver: boolean;
}

export const isVisit = (state: unknown): state is Visit =>
  typeof state === 'object' && state !== null && 'isOver' in state;

/** Makes the browser's Back close what is open, then return to the run before this one. Forward leads to it again. */
export function keepVisits(raftarium: Raftarium): void {
  const { store } = raftarium;
  const { history } = window;
  const places = new Map<number, Place>();
  let run = raftarium.run();
  let isReturning = false;
  let here: Visit = isVisit(history.state) ? history.state : { at: 0, run: 0, isOver: false };
  history.replaceState(here, '');

  function add(changed: Partial<Visit>): void {
    here = { ...here, ...changed, at: here.at + 1 };
    // If the user typed a new URL, the browser has already added an entry.
    if (isVisit(history.state)) history.pushState(here, '');
    else history.replaceState(here, '');
  }

  store.subscribe((state, before) => {
    if (raftarium.run() !== run) {
      run = raftarium.run();
      const left = raftarium.exited();
      if (isReturning || left === null || isSameLesson(state.subject, left.subject)) return;
      places.set(here.run, left);
      add({ run: here.run + 1, isOver: false });
    } else if (!here.isOver && isOther(state, before) && topOf(state) !== null) {
      add({ isOver: true });
    }
  });

  async function returnTo(number: number): Promise<void> {
    const place = places.get(number);
    isReturning = true;
    if (place !== undefined) {
      raftarium.returnTo(place);
    } else if (scenarioAsked() !== null || lessonAsked() !== null) {
      await openAddress(raftarium);
    } else if (store.getState().before !== null) raftarium.comeBack();
    else raftarium.begin(opening);
    isReturning = false;
    const { subject } = store.getState();
    if (subject?.lesson !== undefined) (await loadLesson()).resume(raftarium, subject);
    else if (tabOf(store.getState()) === 'subject') raftarium.turnTo('log');
  }

  window.addEventListener('popstate', ({ state }) => {
    if (!isVisit(state)) return;
    const before = here;
    here = state;
    if (here.run !== before.run) {
      places.set(before.run, raftarium.place());
      void returnTo(here.run);
      return;
    }
    if (here.at > before.at) return;
    const top = topOf(store.getState());
    // It was closed already, so this press is meant for the entry before.
    if (top === null) history.back();
    else {
      close(raftarium, top);
      if (topOf(store.getState()) !== null) add({ isOver: true });
    }
  });
}

/** True if two runs are parts of the same lesson. */
const isSameLesson = (a: Subject | null, b: Subject | null) =>
  a?.lesson !== undefined && a.lesson.parts === b?.lesson?.parts;

type Top = 'above' | 'sheet' | 'tab' | 'view';

const isOther = (state: State, before: State) =>
  (['above', 'sheet', 'tab', 'view'] as const).some((one) => state[one] !== before[one]);

/** The topmost layer that covers the run or the log. A lesson and a side panel cover nothing. */
function topOf(state: State): Top | null {
  const { above, sheet, view, subject } = state;
  if (above !== null) return 'above';
  if (sheet !== null) return 'sheet';
  const tab = tabOf(state);
  const isLesson = tab === 'subject' && subject?.lesson !== undefined;
  if (tab !== 'log' && !isLesson && !isApart()) return 'tab';
  return view === 'cluster' ? null : 'view';
}

function close(raftarium: Raftarium, top: Top): void {
  const { subject } = raftarium.store.getState();
  if (top === 'above') raftarium.openAbove(null);
  else if (top === 'sheet') raftarium.unfold(null);
  else if (top === 'view') raftarium.show('cluster');
  else raftarium.turnTo(subject?.lesson === undefined ? 'log' : 'subject');
}
