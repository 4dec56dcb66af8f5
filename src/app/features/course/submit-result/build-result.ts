import type { StoredProgress } from '../../../../formats/lesson-progress.js';
import type { LessonResult, QuestionAndAnswer } from '../../../../formats/lesson-result.js';
import { isScored } from '../../../../teaching/scenarios/lesson-questions.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { lessonIdOf, questionsOf } from '../progress/lesson-id.js';
import { loadLessonProgress, type EarlierAttempt } from '../progress/load-progress.js';
import { resultVersionOf } from '../progress/result-version.js';

/** Limits for the text of a question or an answer in a result line. */
const MAX_TEXT_LENGTH = 100;
const MAX_FREE_TEXT_LENGTH = 500;

type UnsignedResult = Omit<LessonResult, 'studentName' | 'word' | 'run' | 'at'>;

/** What one version of a lesson asks. */
interface AnswerKey {
  readonly about: string;
  readonly version: string | undefined;
  /** Each multiple-choice question, with the ids of its correct answers. */
  readonly choices: readonly {
    readonly id: number;
    readonly correct: readonly number[];
    readonly isScored: boolean;
  }[];
  /** The steps that ask for a written answer. */
  readonly writtenSteps: readonly number[];
}

/** Returns a list that is indexed by question id. The holes left by deleted and unscored questions are null. */
function indexById<Question extends { readonly id: number }, Value>(
  questions: readonly Question[],
  valueOf: (question: Question) => Value | undefined,
): readonly (Value | null)[] {
  const values: (Value | undefined)[] = [];
  for (const question of questions) values[question.id] = valueOf(question);
  return Array.from(values, (one) => one ?? null);
}

/** Builds the result of an attempt. It has the ids of the student's answer and the correct answer for each scored question. */
function buildResult(
  { about, version, choices, writtenSteps }: AnswerKey,
  { answers, wrote = {}, began, restarts }: StoredProgress,
): UnsignedResult {
  const scored = choices.filter((one) => one.isScored);
  // The furthest step would prove nothing, because a student can jump to it.
  const areAnswered = [
    ...choices.map(({ id }) => answers[id] != null),
    ...writtenSteps.map((step) => Boolean(wrote[step]?.trim())),
  ];
  const questions = areAnswered.length;
  return {
    about,
    firstAnswers: indexById(scored, ({ id }) => answers[id]),
    // If several answers are marked as correct, each of them counts.
    correctAnswers: indexById(
      scored,
      ({ id, correct }) => correct.find((one) => one === answers[id]) ?? correct[0],
    ),
    minutes: Math.ceil((Date.now() - began) / 60_000),
    ...(restarts !== undefined && { restarts }),
    ...(questions > 0 && {
      participation: { answered: areAnswered.filter(Boolean).length, questions },
    }),
    ...(version !== undefined && { version }),
  };
}

/**
 * Returns the result that a student submits for a lesson or test. A custom lesson's result also has the texts, because
 * the teacher's page may not have that lesson.
 */
export function buildLessonResult(
  runDescription: RunDescription,
  localize: (wording: LocalizedText) => string,
): UnsignedResult {
  const { lesson, title } = runDescription;
  const about = lessonIdOf(runDescription);
  const progress = loadLessonProgress(runDescription);
  const questions = questionsOf(runDescription);
  const written = (lesson === undefined ? [] : stepsOfLesson(lesson)).flatMap(
    ({ points, ask = '' }, step) => (points === undefined ? [] : [{ ask, step }]),
  );
  const key: AnswerKey = {
    about,
    version: resultVersionOf(runDescription),
    choices: questions.map((question) => ({
      id: question.id,
      correct: question.answers.filter(({ right }) => right).map(({ id }) => id),
      isScored: isScored(question),
    })),
    writtenSteps: written.map(({ step }) => step),
  };
  const result = buildResult(key, progress);
  if (builtInLessonOf(runDescription) !== null) return result;
  const truncated = (wording: LocalizedText) => localize(wording).slice(0, MAX_TEXT_LENGTH);
  return {
    ...result,
    answerTexts: indexById(
      questions.filter(isScored),
      ({ id, ask, answers }): QuestionAndAnswer => [
        truncated(ask),
        truncated(answers.find((one) => one.id === progress.answers[id])?.say ?? ''),
      ],
    ),
    title: truncated(title ?? questions[0]?.ask ?? about),
    wrote: written.map(({ ask, step }) => [
      truncated(ask),
      progress.wrote?.[step]?.slice(0, MAX_FREE_TEXT_LENGTH) ?? '',
    ]),
  };
}

/** Returns the result that an earlier version of a built-in lesson would have offered. */
export function buildEarlierResult({
  lesson,
  progress,
  writtenQuestion,
}: EarlierAttempt): UnsignedResult {
  const key: AnswerKey = {
    about: lesson.name,
    version: lesson.version,
    choices: lesson.correctAnswers.flatMap((correct, id) =>
      correct === null ? [] : [{ id, correct: [correct], isScored: true }],
    ),
    writtenSteps: writtenQuestion === null ? [] : [lesson.steps - 1],
  };
  return buildResult(key, progress);
}
