import type { StoreApi } from 'zustand/vanilla';
import type { AppState } from '../state/app-state.js';
import { needsConfirmation } from '../../../teaching/log-questions/log-question.js';
import {
  LOG_ANSWER_NAMES,
  type LogAnswerName,
  type LogSheet,
} from '../../../teaching/log-questions/log-sheet.js';

export function createLogSheetActions({ getState: get, setState: set }: StoreApi<AppState>) {
  return {
    /** Opens the sheet, or changes its content. */
    showLogSheet(logSheet: LogSheet): void {
      set({ logSheet, sheet: 'logs', isPanelExpanded: false });
    },

    showExercise(exerciseCode: string): void {
      set({ exerciseCode, sheet: 'exercise', isPanelExpanded: false });
    },

    /** A clicker's step: reveals the first hidden answer, or hides the last visible one. */
    stepLogAnswers(direction: 1 | -1): void {
      const { logSheet } = get();
      if (logSheet === null) return;
      const isHidden = (name: LogAnswerName) => logSheet.hidden.includes(name);
      const toggled =
        direction === 1
          ? LOG_ANSWER_NAMES.find(isHidden)
          : LOG_ANSWER_NAMES.findLast((name) => !isHidden(name));
      const hidden = LOG_ANSWER_NAMES.filter((name) => isHidden(name) !== (name === toggled));
      set({ logSheet: { ...logSheet, hidden } });
    },
  };
}

/** The sheet's content while the sheet is open; otherwise null. */
export const visibleLogSheet = ({ sheet, logSheet }: AppState): LogSheet | null =>
  sheet === 'logs' ? logSheet : null;

/** True while the open sheet asks about unread text or an added log. Until the user answers, its logs have no link. */
export const awaitsLogConfirmation = (state: AppState): boolean => {
  const sheet = visibleLogSheet(state);
  return sheet !== null && needsConfirmation(sheet.question);
};

/** The code of the open exercise; otherwise null. */
export const visibleExerciseCode = ({ sheet, exerciseCode }: AppState): string | null =>
  sheet === 'exercise' ? exerciseCode : null;
