import type { ExerciseTask } from '../teaching/log-questions/exercises/exercise-task.js';
import { toBase64Url } from './deflate-base64url.js';

/** A submitted result: a line of text with the student, the lesson and the answers. */
export interface LessonResult {
  /** The stable name of the lesson or challenge. Old lines contain the English title of the lesson instead. */
  readonly about: string;
  readonly studentName: string;
  /** A code word from the teacher. It is empty except in results from earlier releases. */
  readonly word: string;
  /** The id of the first answer to each question, indexed by question id; null if there was none. */
  readonly firstAnswers: readonly (number | null)[];
  /** The ids of the correct answers; null if no question has this id. */
  readonly correctAnswers: readonly (number | null)[];
  readonly minutes: number;
  /** The run that solves a challenge, in the format of a link. */
  readonly run: string | null;
  /**
   * When the line was created, in seconds since 1970. Lines from the first release lack this field and all later
   * fields.
   */
  readonly at?: number;
  /** The version of a teacher's lesson or challenge, or of a built-in lesson that was rewritten. */
  readonly version?: string;
  /** The texts of a teacher's questions and chosen answers; null for unused ids. */
  readonly answerTexts?: readonly (QuestionAndAnswer | null)[];
  /** The lesson's title. `wrote` holds the questions that the student answered in their own words. */
  readonly title?: string;
  readonly wrote?: readonly QuestionAndAnswer[];
  /** How often the student cleared their answers before this attempt; missing if never, and in older lines. */
  readonly restarts?: number;
  /** The submitted tasks of a log exercise. The result's `version` is then the assignment's code. */
  readonly exercise?: SubmittedExercise;
  /** How much of the lesson was taken. It is missing in older lines, and if the lesson asks nothing. */
  readonly participation?: Participation;
}

/** How many of a lesson's questions the student answered, whether they are scored or not. */
export interface Participation {
  readonly answered: number;
  readonly questions: number;
}

/** A submitted log exercise. It includes the logs, so that it can be graded even after the generator has changed. */
export interface SubmittedExercise {
  /** The version of the generator that made the tasks. */
  readonly generator: number;
  readonly tasks: readonly ExerciseTask[];
}

/** The value of `LessonResult.about` for a log exercise. */
export const EXERCISE_RESULT_NAME = 'log-exercise';

/** A question and the chosen answer, in the student's language. The answer is empty if there was none. */
export type QuestionAndAnswer = readonly [ask: string, said: string];

export const RESULT_LINE_PREFIX = 'R1.';

/** Formats a result as a line with a prefix, the content, and a checksum against damage. */
export function formatResultLine(result: LessonResult): string {
  const { about, studentName, word, firstAnswers, correctAnswers, minutes, run } = result;
  const { at, version, answerTexts, title, wrote, restarts, exercise } = result;
  const { participation } = result;
  // Earlier releases refuse a line with one more field, but ignore numbers after the last question's answer.
  const counts = participation ? [participation.answered, participation.questions] : [];
  const answersAndCounts = [...firstAnswers, ...counts];
  const required = [about, studentName, word, answersAndCounts, correctAnswers, minutes, run];
  const optional = [at, version, answerTexts, title, wrote, restarts, exercise];
  const packed = JSON.stringify([
    ...required,
    ...optional.slice(0, optional.findLastIndex((one) => one !== undefined) + 1),
  ]);
  const text = toBase64Url(new TextEncoder().encode(packed));
  return `${RESULT_LINE_PREFIX}${text}.${resultChecksum(text)}`;
}

/** Number of correct answers, and number of questions. */
export function scoreLessonResult({
  firstAnswers,
  correctAnswers,
}: Pick<LessonResult, 'firstAnswers' | 'correctAnswers'>) {
  const questions = correctAnswers.filter((one) => one !== null).length;
  return {
    right: firstAnswers.filter((chosen, i) => chosen !== null && chosen === correctAnswers[i])
      .length,
    questions,
  };
}

/** An FNV-1a checksum. It finds typing mistakes and missing parts, but does not prevent cheating. */
export function resultChecksum(text: string): string {
  let sum = 0x811c9dc5;
  for (const character of text) sum = Math.imul(sum ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (sum >>> 0).toString(36);
}
