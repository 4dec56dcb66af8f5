import type { AppState } from '../store/state/app-state.js';
import { awaitsLogConfirmation, visibleLogSheet } from '../store/actions/log-sheet-actions.js';
import { visibleQuestion } from '../store/actions/view-actions.js';
import { formatLogSheetHash } from './log-sheet-hash.js';
import { COMPARISON_HASH_PREFIX, QUESTION_HASH_PREFIX } from './page-urls.js';

/**
 * Returns the URL hash of the open logs sheet, question or prepared comparison, which is shared instead of the run. Returns null
 * if none is open, or if the logs cannot be shared yet.
 */
export function overlayHashOf(state: AppState): string | null {
  const [logSheet, question] = [visibleLogSheet(state), visibleQuestion(state)];
  if (logSheet !== null) return awaitsLogConfirmation(state) ? null : formatLogSheetHash(logSheet);
  if (question !== null) return `${QUESTION_HASH_PREFIX}${question}`;
  const { comparison } = state;
  return typeof comparison === 'string' ? `${COMPARISON_HASH_PREFIX}${comparison}` : null;
}
