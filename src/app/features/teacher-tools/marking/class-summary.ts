import { greatest, group, mean, rollups } from 'd3';
import type { SubmittedResultLine } from '../../../../formats/find-result-lines.js';
import { scoreLessonResult, type LessonResult } from '../../../../formats/lesson-result.js';
import {
  assignmentKeyOf,
  type CheckedSubmission,
  type QuestionAndAnswerText,
} from './analyze-student-results.js';

interface AssignmentGroup<Row> {
  readonly key: string;
  readonly heading: string;
  readonly rows: readonly Row[];
}

/** Groups results by assignment and version. The groups are sorted by heading, and their rows by name. */
export function groupByAssignment<
  Row extends { readonly heading: string; readonly result: LessonResult },
>(rows: readonly Row[], language: string): readonly AssignmentGroup<Row>[] {
  const collator = new Intl.Collator(language, { numeric: true });
  const byName = rows.toSorted((a, b) =>
    collator.compare(a.result.studentName, b.result.studentName),
  );
  return [...group(byName, ({ result }) => assignmentKeyOf(result))]
    .map(([key, members]) => ({ key, heading: members[0]?.heading ?? '', rows: members }))
    .toSorted((a, b) => collator.compare(a.heading, b.heading));
}

/** Averages the marks that have the same total, the highest total first. A result without questions has no mark. */
export const averageByTotal = (
  results: readonly LessonResult[],
): readonly { readonly questions: number; readonly average: number; readonly count: number }[] =>
  [...group(results.map(scoreLessonResult), ({ questions }) => questions)]
    .filter(([questions]) => questions > 0)
    .map(([questions, scores]) => ({
      questions,
      average: mean(scores, ({ right }) => right) ?? 0,
      count: scores.length,
    }))
    .toSorted((a, b) => b.questions - a.questions);

/**
 * Counts wrong answers, the most frequent first. Several mistaken rules of thumb (`topics`) may explain the same
 * answer. Such an answer is counted once, under the rule that explains the most answers in the class.
 */
export function countWrongAnswers(
  answers: readonly QuestionAndAnswerText[],
): readonly (readonly [text: string, count: number])[] {
  const candidates = answers
    .filter(({ isRight, answer }) => isRight === false && answer !== null)
    .map(({ topics, question, answer }) => topics ?? [`${question} ${answer}`]);
  const fits = new Map(countTexts(candidates.flat()));
  const chosen = candidates.flatMap(
    (texts) => greatest(texts, (text: string) => fits.get(text)) ?? [],
  );
  return countTexts(chosen).toSorted(([, a], [, b]) => b - a);
}

const countTexts = (texts: readonly string[]): [string, number][] =>
  rollups(
    texts,
    ({ length }) => length,
    (text) => text,
  );

/**
 * Finds an intact result line that is the same submission as a damaged line. The two match if they end with the same
 * checksum, or if the damaged line is a prefix of the intact line. A prefix must include the student's name, because
 * all results for a lesson begin alike.
 */
export function findUndamagedSubmission(
  { line: damaged, studentName }: SubmittedResultLine,
  submissions: readonly CheckedSubmission[],
): CheckedSubmission | undefined {
  return submissions.find(({ line, result }) => {
    if (damaged.endsWith(line.slice(line.lastIndexOf('.')))) return true;
    return studentName === result.studentName && line.startsWith(damaged);
  });
}

/**
 * Fills in the text of each correct answer from a student who chose it. A result for a custom lesson contains only the
 * texts of its own answers.
 */
export function withCorrectAnswerTexts<
  Row extends { readonly result: LessonResult; readonly answers: readonly QuestionAndAnswerText[] },
>(rows: readonly Row[]): readonly Row[] {
  const correct = rows
    .filter(({ result }) => result.answerTexts !== undefined)
    .flatMap(({ answers }) => answers)
    .filter(({ isRight }) => isRight === true);
  const texts = new Map(correct.map(({ key, answer }) => [key, answer]));
  const withText = (one: QuestionAndAnswerText): QuestionAndAnswerText =>
    one.isRight === false
      ? { ...one, correctAnswer: texts.get(one.key) ?? one.correctAnswer }
      : one;
  return rows.map((row) => ({ ...row, answers: row.answers.map(withText) }));
}
