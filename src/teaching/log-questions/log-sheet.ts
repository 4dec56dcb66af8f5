import type { LogQuestion } from './log-question.js';

/** The three answers in "Ask about any logs", in the order in which a presentation clicker reveals them. */
export const LOG_ANSWER_NAMES = ['occur', 'elect', 'safe'] as const;

export type LogAnswerName = (typeof LOG_ANSWER_NAMES)[number];

/** The content of the sheet "Ask about any logs". */
export interface LogSheet {
  readonly question: LogQuestion;
  readonly hidden: readonly LogAnswerName[];
}
