import type { LogQuestion } from './log-question.js';

/** The three answers in "Ask about any logs", in the order in which a presentation clicker reveals them. */
export const LOG_ANSWER_NAMES = ['occur', 'elect', 'safe'] as const;

export type LogAnswerName = (typeof LOG_ANSWER_NAMES)[number];

/** The content of the sheet "Ask about any logs". */
export interface LogSheet {
  readonly question: LogQuestion;
  readonly hidden: readonly LogAnswerName[];
  /** Set if the logs are an item of a class: the text of their first page. */
  readonly slide?: { readonly title: string; readonly why: string };
}

/** Returns the answer that a slide shows, which is the last one revealed. Returns null on the page with the logs alone. */
export const answerOnSlide = ({ hidden }: LogSheet): LogAnswerName | null =>
  LOG_ANSWER_NAMES.findLast((name) => !hidden.includes(name)) ?? null;
