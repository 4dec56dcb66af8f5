import type { LogSheet } from '../../../../teaching/log-questions/log-sheet.js';
import { logOf } from '../../../../teaching/log-questions/term-logs.js';
import type { LogCell } from '../../../../teaching/log-questions/log-question.js';
import { safetyClass } from './safety-class.js';
import type { AnsweredQuestion } from './use-log-answer.js';

/**
 * Returns an entry's CSS class. If the logs can occur, the class shows whether the entry is safe. Otherwise, the
 * entries that make the logs impossible get `at-fault`. Returns an empty string while the corresponding answer is
 * hidden.
 */
export function markOf(
  { server, index }: LogCell,
  { question, hidden }: LogSheet,
  { answer }: AnsweredQuestion,
): string {
  if (hidden.includes(answer.possible ? 'safe' : 'occur')) return '';
  if (!answer.possible) {
    const { cells } = answer.reason;
    return cells.some((cell) => cell.server === server && cell.index === index) ? 'at-fault' : '';
  }
  const term = logOf(question.logs, server)[index - 1];
  const entry = answer.entries.find((one) => one.index === index && one.term === term);
  return entry === undefined ? '' : safetyClass(entry.safety);
}
