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
