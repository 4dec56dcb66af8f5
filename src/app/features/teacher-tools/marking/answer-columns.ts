import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import type { CsvCell } from './csv.js';

interface AnswerColumn {
  readonly heading: string;
  /** Returns this column's cell for one student's answers. It is empty if the student did not have the question. */
  readonly cellOf: (answers: readonly QuestionAndAnswerText[]) => CsvCell;
}

/**
 * Returns the columns of a class's spreadsheet: first all answers, then the correct answer and the score for each
 * question.
 */
export function answerColumns(
  rows: readonly { readonly title: string; readonly answers: readonly QuestionAndAnswerText[] }[],
  words: LessonWords['check'],
): readonly AnswerColumn[] {
  const all = rows.flatMap(({ title, answers }) =>
    answers.map((answer) => ({ ...answer, heading: `${title}: ${answer.question}` })),
  );
  const questions = [...new Map(all.map((one) => [one.key, one])).values()];
  const scored = questions.filter(({ isRight }) => isRight !== null);
  return [
    ...questions.map(({ key, heading }) => column(key, heading, ({ answer }) => answer)),
    ...scored.flatMap(({ key, heading }) => [
      column(key, words.correctAnswerTo(heading), ({ correctAnswer }) => correctAnswer),
      column(key, words.scoreFor(heading), ({ isRight }) => Number(isRight)),
    ]),
  ];
}

const column = (
  key: string,
  heading: string,
  read: (answer: QuestionAndAnswerText) => CsvCell,
): AnswerColumn => ({
  heading,
  cellOf(answers) {
    const answer = answers.find((one) => one.key === key);
    return answer === undefined ? null : read(answer);
  },
});
