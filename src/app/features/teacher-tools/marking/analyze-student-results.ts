import { group } from 'd3';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { LogFigureRow } from '../../../../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { listLessonQuestions } from '../../../../teaching/scenarios/lesson-questions.js';
import { lessonVersionKey } from '../../../../teaching/scenarios/lesson-versions.js';
import { versionForMarking } from '../../../../teaching/scenarios/earlier-versions.js';
import { CHANGED_QUESTIONS } from '../../../../teaching/scenarios/changed-questions.js';
import earlierQuestions from '../../../../teaching/scenarios/earlier-questions.json';
import type { LessonResult } from '../../../../formats/lesson-result.js';
import type { ReplayedChallengeSolution } from '../../../../formats/challenge-solution.js';
import type { StudentLogsMatch } from '../../../../formats/exercise-result.js';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import type { LogQuestion } from '../../../../teaching/log-questions/log-question.js';
import type { SubmittedResultLine } from '../../../../formats/find-result-lines.js';
import { stableLessonName } from '../../../../formats/migrations/records/old-lesson-titles.js';
import { lessonIdOf } from '../../course/progress/lesson-id.js';
import { resultVersionOf } from '../../course/progress/result-version.js';

/**
 * The lesson or test of a result; undefined for challenges and for lessons made by users. A result with texts of its own
 * is from a teacher's lesson, whose ID other lessons can have too, so its version must also match.
 */
export function findLessonOfResult(
  { about, run, version, answerTexts }: LessonResult,
  runDescriptions: readonly RunDescription[],
): RunDescription | undefined {
  if (run !== null) return undefined;
  return runDescriptions.find(
    (one) =>
      lessonIdOf(one) === stableLessonName(about) &&
      (answerTexts === undefined || resultVersionOf(one) === version),
  );
}

/** A result line that could be parsed, and its replayed solution if it is for a challenge. */
export interface CheckedSubmission extends SubmittedResultLine {
  readonly result: LessonResult;
  readonly solution: ReplayedChallengeSolution | null;
  /**
   * Whether the logs in the result are the logs that the exercise generates for this student. Only results of a log
   * exercise have this field.
   */
  readonly ownership?: StudentLogsMatch;
}

/** A submission, and its place among the submissions for the same assignment under the same name. */
export interface NumberedSubmission extends CheckedSubmission {
  /** Counts from 1, in order of time. */
  readonly number: number;
  readonly countWithName: number;
}

/** The name and version under which a result is marked. Versions of a lesson with the same questions count as one. */
function assignmentOf({
  about,
  version,
  run,
}: LessonResult): readonly [name: string, version: string | undefined] {
  const name = stableLessonName(about);
  // A challenge may have the name of a lesson.
  return [name, run === null ? versionForMarking(name, version) : version];
}

/** Identifies a lesson, challenge or exercise with one set of questions. */
export const assignmentKeyOf = (result: LessonResult): string =>
  JSON.stringify(assignmentOf(result).map((part = '') => normalizeName(part)));

/**
 * Numbers the submissions under each name. All of them are kept, because two students can have the same name. A line
 * that was pasted twice counts once. Lines without a date count as the oldest, and ties keep their order.
 */
export function numberSubmissions(
  submissions: readonly CheckedSubmission[],
): readonly NumberedSubmission[] {
  const distinct = new Map(submissions.map((one) => [one.line, one])).values();
  const byName = group(distinct, ({ result }) =>
    JSON.stringify([
      normalizeName(result.studentName),
      normalizeName(result.word),
      assignmentKeyOf(result),
    ]),
  );
  return [...byName.values()].flatMap((all) =>
    all
      .toSorted((a, b) => (a.result.at ?? 0) - (b.result.at ?? 0))
      .map((one, i) => ({ ...one, number: i + 1, countWithName: all.length })),
  );
}

/** The name of another student who submitted the same run for a challenge, or null. */
export function findStudentWithSameRun(
  { result, solution }: CheckedSubmission,
  submissions: readonly CheckedSubmission[],
): string | null {
  const { about, studentName, run } = result;
  if (run === null) return null;
  const moves = solution?.moves;
  const hasSameRun = (other: CheckedSubmission) =>
    other.result.run === run || (moves !== undefined && other.solution?.moves === moves);
  const duplicate = submissions.find(
    (other) =>
      other.result.about === about &&
      hasSameRun(other) &&
      normalizeName(other.result.studentName) !== normalizeName(studentName),
  );
  return duplicate?.result.studentName ?? null;
}

/** A question and a student's answer, as text. */
export interface QuestionAndAnswerText {
  /** Identifies the question across all students who had it. */
  readonly key: string;
  readonly question: string;
  /** The student's answer, or null if they did not choose one. */
  readonly answer: string | null;
  /** The text of the correct answer. Like `isRight`, it is null for a free-text question. */
  readonly correctAnswer: string | null;
  readonly isRight: boolean | null;
  /**
   * The headings under which the class summary can count this wrong answer. Log exercises need them, because each
   * student has a different question.
   */
  readonly topics?: readonly string[];
  readonly logs?: LogQuestion;
}

/**
 * Functions that name a question or an answer by its number. They are used if neither the submitted result nor a loaded
 * lesson has the real text.
 */
interface FallbackWords {
  readonly question: (number: number) => string;
  readonly answer: (number: number) => string;
}

interface QuestionTexts {
  readonly id: number;
  readonly ask: LocalizedText;
  readonly figure?: readonly LogFigureRow[];
  readonly answers: readonly { readonly id: number; readonly say: LocalizedText }[];
}

/** The questions of built-in lessons before they were rewritten, by `lessonVersionKey`. */
const EARLIER_QUESTIONS = new Map<string, readonly QuestionTexts[]>(
  Object.entries(earlierQuestions),
);

/** Returns the questions of a version of a lesson, in a form that all of its students have seen. */
function questionsOfVersion(
  key: string,
  runDescription: RunDescription | undefined,
): readonly QuestionTexts[] {
  const questions: readonly QuestionTexts[] =
    EARLIER_QUESTIONS.get(key) ??
    (runDescription?.lesson === undefined ? [] : listLessonQuestions(runDescription.lesson));
  return questions.map((question) => {
    const common = CHANGED_QUESTIONS.get(key)?.[question.id];
    if (common === undefined) return question;
    return {
      id: question.id,
      ask: common.ask ?? question.ask,
      answers: question.answers.map(({ id, say }) => ({ id, say: common.answers?.[id] ?? say })),
    };
  });
}

/** All questions of a result with their answers. For custom lessons, the texts come from the result line. */
export function describeAnswers(
  result: LessonResult,
  runDescription: RunDescription | undefined,
  localize: (wording: LocalizedText) => string,
  words: FallbackWords,
): readonly QuestionAndAnswerText[] {
  const { firstAnswers, correctAnswers, answerTexts, wrote = [] } = result;
  const [about, version] = assignmentOf(result);
  const questions = questionsOfVersion(lessonVersionKey(about, version), runDescription);
  const choices = correctAnswers.flatMap((correct, id) => {
    const given = firstAnswers[id] ?? null;
    if (correct === null && given === null) return [];
    const lessonQuestion = questions.find((one) => one.id === id);
    const [submittedQuestion, submittedAnswer] = answerTexts?.[id] ?? [];
    const lessonText =
      lessonQuestion && `${formatFigure(lessonQuestion.figure)}${localize(lessonQuestion.ask)}`;
    const textOf = (answerId: number | null) => {
      if (answerId === null) return null;
      if (answerId === given && submittedAnswer) return submittedAnswer;
      const lessonAnswer = lessonQuestion?.answers.find((one) => one.id === answerId);
      return lessonAnswer ? localize(lessonAnswer.say) : words.answer(answerId + 1);
    };
    return [
      {
        key: JSON.stringify([about, version, id]),
        question: submittedQuestion ?? lessonText ?? words.question(id + 1),
        answer: textOf(given),
        correctAnswer: textOf(correct),
        isRight: given !== null && given === correct,
      },
    ];
  });
  const freeText = wrote.map(([question, given], i) => ({
    key: JSON.stringify([about, version, 'wrote', i]),
    question,
    answer: given || null,
    correctAnswer: null,
    isRight: null,
  }));
  return [...choices, ...freeText];
}

/**
 * Formats the logs drawn for a question on one line, such as `[S1 t1 t2] [S2 t1 –] `. This tells similarly worded
 * questions apart.
 */
const formatFigure = (figure: readonly LogFigureRow[] = []) =>
  figure
    .map(
      ({ name, log }) =>
        `[${[name, ...log.map((term) => (term === null ? '–' : `t${term}`))].join(' ')}] `,
    )
    .join('');

/** The challenge from a file that the teacher has open. */
export interface OriginalChallenge extends Pick<LessonResult, 'about' | 'version'> {
  readonly task: string;
}

/**
 * A warning that a submitted run has the wrong starting point or goals. `notYours` means that they differ from the
 * challenge that the teacher has open. Without that challenge, `otherTask` means that they differ from the other
 * students' runs.
 */
export type ChallengeMismatch = 'notYours' | 'otherTask';

const challengeKey = ({ about, version }: Pick<LessonResult, 'about' | 'version'>) =>
  JSON.stringify([about, version]);

/**
 * Finds the submitted results whose task (the starting point and goals) differs from the original challenge. Without
 * the original, the most common task counts as correct. If two tasks are equally common, all results for that challenge
 * are flagged.
 */
export function findChallengeMismatches(
  submissions: readonly CheckedSubmission[],
  original: OriginalChallenge | null,
): ReadonlyMap<string, ChallengeMismatch> {
  const withTask = submissions.filter(({ solution }) => solution?.task != null);
  return new Map(
    [...group(withTask, ({ result }) => challengeKey(result))].flatMap(([key, lines]) => {
      const tasks = group(lines, ({ solution }) => solution?.task ?? '');
      const [mostCommon, runnerUp] = [...tasks].toSorted(([, a], [, b]) => b.length - a.length);
      const hasOriginal = original !== null && challengeKey(original) === key;
      const isTie = mostCommon?.[1].length === runnerUp?.[1].length;
      const commonTask = isTie ? null : mostCommon?.[0];
      const expectedTask = hasOriginal ? original.task : commonTask;
      return lines
        .filter(({ solution }) => solution?.task !== expectedTask)
        .map(({ line }) => [line, hasOriginal ? 'notYours' : 'otherTask'] as const);
    }),
  );
}
