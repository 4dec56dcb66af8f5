import type { AppState } from '../store/app-state.js';
import { visibleLogSheet } from '../store/modes/log-sheet-actions.js';
import { visibleQuestion } from '../store/view-actions.js';
import { formatLogSheetHash } from './log-sheet-hash.js';
import { COMPARISON_HASH_PREFIX, QUESTION_HASH_PREFIX } from './page-urls.js';

/** The address of what covers the run and is shared in its place; null if there is no such thing. */
export function coverHashOf(state: AppState): string | null {
  const [logSheet, question] = [visibleLogSheet(state), visibleQuestion(state)];
  if (logSheet !== null) return formatLogSheetHash(logSheet);
  if (question !== null) return `${QUESTION_HASH_PREFIX}${question}`;
  return state.comparison === null ? null : `${COMPARISON_HASH_PREFIX}${state.comparison}`;
}
