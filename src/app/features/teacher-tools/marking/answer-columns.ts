import { group } from 'd3';
import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import type { CsvCell } from './csv.js';
import type { ResultRow, ResultTable } from './result-tables.js';

interface AnswerColumn {
  readonly heading: string;
  /** Returns this column's cell for one student. It is empty if the student did not have the question. */
  readonly cellOf: (row: ResultRow) => CsvCell;
}

/** One question of a table, with each student's answer. */
interface AskedQuestion {
  readonly heading: string;
  readonly isScored: boolean;
  readonly answers: ReadonlyMap<ResultRow, QuestionAndAnswerText>;
}

/** Lists the questions of a table. A question's heading has every wording that a student saw. */
function questionsOfTable(
  { title, rows }: ResultTable,
  words: LessonWords['check'],
): readonly AskedQuestion[] {
  const all = rows.flatMap((row) => row.answers.map((answer) => ({ row, answer })));
  const keysWithId = new Map(
    all.flatMap(({ answer: { key, keyWithoutId = key } }) =>
      key === keyWithoutId ? [] : [[keyWithoutId, key] as const],
    ),
  );
  const byQuestion = [...group(all, ({ answer: { key } }) => keysWithId.get(key) ?? key).values()];
  const texts = byQuestion.map((given) =>
    [...new Set(given.map(({ answer }) => answer.question))].join(' / '),
  );
  const hasTwins = new Set(texts).size < texts.length;
  return byQuestion.map((given, i) => ({
    heading: `${title}: ${hasTwins ? `${words.question(i + 1)} ` : ''}${texts[i]}`,
    isScored: given.some(({ answer }) => answer.isRight !== null),
    answers: new Map(given.map(({ row, answer }) => [row, answer])),
  }));
}

/**
 * Returns the columns of a class's spreadsheet: first all answers, then the correct answer and the score for each
 * question.
 */
export function answerColumns(
  tables: readonly ResultTable[],
  words: LessonWords['check'],
): readonly AnswerColumn[] {
  const questions = tables.flatMap((table) => questionsOfTable(table, words));
  return [
    ...questions.map((one) => column(one, one.heading, ({ answer }) => answer)),
    ...questions
      .filter(({ isScored }) => isScored)
      .flatMap((one) => [
        column(one, words.correctAnswerTo(one.heading), ({ correctAnswer }) => correctAnswer),
        column(one, words.scoreFor(one.heading), ({ isRight }) => Number(isRight)),
      ]),
  ];
}

const column = (
  { answers }: AskedQuestion,
  heading: string,
  read: (answer: QuestionAndAnswerText) => CsvCell,
): AnswerColumn => ({
  heading,
  cellOf(row) {
    const answer = answers.get(row);
    return answer === undefined ? null : read(answer);
  },
});
