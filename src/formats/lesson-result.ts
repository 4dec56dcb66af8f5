import { toBase64url } from '@exodus/bytes/base64.js';
import type { ExerciseTask } from '../teaching/log-questions/exercises/exercise-task.js';
import type { LocalizedText } from '../teaching/scenarios/localized-text.js';
import type { AnswerIdentity } from './lesson-progress.js';

/** What a student hands in for a lesson, test, challenge or exercise. */
export interface LessonResult {
  /** The ID of the lesson or challenge, or its title if it has none. */
  readonly about: string;
  readonly studentName: string;
  /** The scored questions, in the order of the lesson. */
  readonly choices: readonly ChosenAnswer[];
  /** The run that solves a challenge, in the format of a link. */
  readonly run: string | null;
  /** The version of a teacher's lesson or challenge, or of a built-in lesson that was rewritten. */
  readonly version?: string;
  /** True if the version is only a checksum of the wording, so that ids alone say which results belong together. */
  readonly hasLastingIds?: boolean;
  /** True if the lesson states its ID, its version and its ids, so that all results with that ID and version belong together. */
  readonly hasStatedIds?: boolean;
  /** The code of this edition of a teacher's lesson. Lines from release 0.2.0 and earlier lack it. */
  readonly edition?: string;
  /** The code of the edition without ids that this one corrects. */
  readonly corrects?: string;
  /** The title of a teacher's lesson. */
  readonly title?: string;
  /** True if the lesson has no title. `title` is then its first question, or else its ID. */
  readonly isUntitled?: boolean;
  /** The checksum of a built-in lesson's questions as the student saw them. It replaces their texts. */
  readonly wording?: string;
  readonly written?: readonly WrittenAnswer[];
  /** Identifies the attempt among those of one student. A challenge has none, because its moves do that. */
  readonly attempt?: number;
  /** When the student finished, in ms since 1970, and how long they took. Both are missing if they were not recorded. */
  readonly finishedAt?: number;
  readonly minutes?: number;
  /** When the line was made, in ms since 1970. It orders the copies of an attempt whose written answers were corrected. */
  readonly copiedAt?: number;
  /** How often the student cleared their answers before this attempt; missing if never. */
  readonly restarts?: number;
  /** The submitted tasks of a log exercise. The result's `version` is then the assignment's code. */
  readonly exercise?: SubmittedExercise;
  /** How much of the lesson was taken. It is missing if the lesson asks nothing, or if that was not recorded. */
  readonly participation?: Participation;
  /** A later version that asks the same questions. This field and the next are never part of a new line. */
  readonly sameAsVersion?: string;
  /** A word that the teacher gave to the class. */
  readonly codeWord?: string;
}

/** A result before the student has entered a name. */
export type UnsignedResult = Omit<LessonResult, 'studentName'>;

/** The texts of a question, of the student's answer and of the correct answer, as far as they are known. */
export interface ChoiceTexts {
  readonly ask?: LocalizedText;
  readonly answer?: LocalizedText;
  readonly correctAnswer?: LocalizedText;
}

/** A student's answer to a multiple-choice question. */
export interface ChosenAnswer extends ChoiceTexts {
  /** The id of the question. */
  readonly id: number;
  /** The id of the graded answer; null if there was none. */
  readonly chosen: number | null;
  /** The ids of the correct answers. Each of them earns the point. */
  readonly correct: readonly number[];
  /** All answers of a teacher's question, in the lesson's first language. They match answers across editions. */
  readonly options?: readonly AnswerIdentity[];
  /** True if the student may have seen other logs than the question has now. It is never part of a new line. */
  readonly hasUnknownLogs?: true;
}

/** An answer in the student's own words. The text is empty if they wrote nothing. */
export interface WrittenAnswer {
  /** The id of the question or, in a built-in lesson, its position among the written questions. */
  readonly id?: number;
  readonly ask?: LocalizedText;
  readonly text: string;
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

export const RESULT_LINE_PREFIX = 'R1.';

/**
 * Formats a result as a line with a prefix, the content, and a checksum against damage. The content is
 * `["lesson","name",{"choices":[…],…}]`, so that the name can still be found in a damaged line.
 */
export function formatResultLine({
  about,
  studentName,
  choices,
  run,
  ...details
}: LessonResult): string {
  const packed = JSON.stringify([
    about,
    studentName,
    { choices: choices.map(packChoice), run: run ?? undefined, ...details },
  ]);
  const text = toBase64url(new TextEncoder().encode(packed));
  return `${RESULT_LINE_PREFIX}${text}.${resultChecksum(text)}`;
}

export const optionTextOf = (
  options: readonly AnswerIdentity[] | undefined,
  answerId: number | null | undefined,
): string | undefined => options?.find(({ id }) => id === answerId)?.text;

/** Lists a choice's fields without their names, which would double the length of a line. No text is listed twice. */
function packChoice(choice: ChosenAnswer): readonly unknown[] {
  const { id, chosen, correct, ask, answer, correctAnswer, options } = choice;
  const fields = [
    id,
    chosen,
    correct,
    ask,
    answer === optionTextOf(options, chosen) ? undefined : answer,
    isRight(choice) || correctAnswer === optionTextOf(options, correct[0])
      ? undefined
      : correctAnswer,
    options && Object.fromEntries(options.map((one) => [one.id, one.text])),
  ];
  return fields.slice(0, fields.findLastIndex((one) => one !== undefined) + 1);
}

export const isRight = ({ chosen, correct }: ChosenAnswer): boolean =>
  chosen !== null && correct.includes(chosen);

/** Number of correct answers, and number of questions. A question without a correct answer does not count. */
export const scoreLessonResult = ({
  choices,
}: Pick<LessonResult, 'choices'>): { readonly right: number; readonly questions: number } => ({
  right: choices.filter(isRight).length,
  questions: choices.filter(({ correct }) => correct.length > 0).length,
});

/** Returns the fields that identify and date an attempt. Both times are in ms since 1970. */
export const attemptFieldsOf = (
  began: number,
  finishedAt: number | undefined,
): Pick<LessonResult, 'attempt' | 'finishedAt' | 'minutes'> => ({
  attempt: began,
  ...(finishedAt !== undefined && {
    finishedAt,
    minutes: Math.max(1, Math.ceil((finishedAt - began) / 60_000)),
  }),
});

/** An FNV-1a checksum. It finds typing mistakes and missing parts, but does not prevent cheating. */
export function resultChecksum(text: string): string {
  let sum = 0x811c9dc5;
  for (const character of text) sum = Math.imul(sum ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (sum >>> 0).toString(36);
}
