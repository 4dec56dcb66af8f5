import type { LogFigureRow } from '../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../teaching/scenarios/localized-text.js';
import { isRight, type ChoiceTexts, type ChosenAnswer } from './lesson-result.js';

/** What a student sees of a multiple-choice question. */
export interface QuestionTexts {
  readonly ask: LocalizedText;
  readonly figure?: readonly LogFigureRow[];
  readonly answers: readonly { readonly id: number; readonly say: LocalizedText }[];
}

/** Looks up the texts of a student's choice. The question begins with its logs, which tell similar questions apart. */
export function choiceTextsOf(
  choice: ChosenAnswer,
  { ask, figure = [], answers }: QuestionTexts,
): ChoiceTexts & { readonly ask: LocalizedText } {
  const textOf = (id: number | null | undefined) => answers.find((one) => one.id === id)?.say;
  const answer = textOf(choice.chosen);
  const correctAnswer = isRight(choice) ? answer : textOf(choice.correct[0]);
  const logs = choice.hasUnknownLogs ? '' : formatFigure(figure);
  return {
    ask:
      typeof ask === 'string'
        ? logs + ask
        : Object.fromEntries(
            Object.entries(ask).map(([language, text]) => [language, logs + text]),
          ),
    ...(answer !== undefined && { answer }),
    ...(correctAnswer !== undefined && { correctAnswer }),
  };
}

/** Formats the logs drawn for a question on one line, such as `[S1 t1 t2] [S2 t1 –] `. */
const formatFigure = (figure: readonly LogFigureRow[]): string =>
  figure
    .map(
      ({ name, log }) =>
        `[${[name, ...log.map((term) => (term === null ? '–' : `t${term}`))].join(' ')}] `,
    )
    .join('');
