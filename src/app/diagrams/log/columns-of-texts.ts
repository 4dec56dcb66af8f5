import { stepsOfOpenRun } from '../../store/modes/lesson-view.js';
import type { AppState } from '../../store/state/app-state.js';
import { marksOfAllTexts } from '../subject/authored-subject.js';

/** The columns beside the entries that any step or stop of the open run needs. */
export interface ColumnsOfTexts {
  readonly votes: boolean;
  readonly commit: boolean;
  /** True if one text needs both the votes and the commitIndex. */
  readonly both: boolean;
  /** The empty column after the last entry, at which a nextIndex may point. */
  readonly next: boolean;
}

export function columnsOfTexts(state: AppState): ColumnsOfTexts {
  const all = marksOfAllTexts(state);
  const withCommit = all.filter((marks) => marks.includes('commitIndex'));
  return {
    votes: all.flat().includes('votes'),
    commit: withCommit.length > 0,
    both: withCommit.flat().includes('votes'),
    next: all.flat().includes('nextIndex'),
  };
}

/** An author's text may refer to any column. Drafted stops show the logs as free play did when the run was staged. */
export function needsAllSideColumns(state: AppState): boolean {
  const { runDescription } = state;
  const isDrafted = runDescription?.outline?.stops.every(
    ({ place, explains, picture }) =>
      place === 'start' || (explains !== undefined && picture?.marks === undefined),
  );
  return runDescription !== null && (isDrafted !== true || stepsOfOpenRun(state).length > 0);
}
