import type { EarlierVersion } from '../../../../teaching/scenarios/earlier-versions.js';
import type { MultipleChoiceQuestion } from '../../../../teaching/scenarios/lesson-questions.js';
import { restartsOf, type SavedAnswers, type StoredProgress } from './stored-progress.js';

/** What a learner did in an earlier version of a built-in lesson. */
export interface EarlierAttempt {
  readonly lesson: EarlierVersion;
  readonly progress: StoredProgress;
}

/** The version of the lesson that the learner has opened. */
export interface OpenedVersion {
  readonly version: string | undefined;
  readonly steps: number;
  readonly questions: readonly MultipleChoiceQuestion[];
  readonly endsWithWrittenAnswer: boolean;
}

export const asksSameQuestions = (
  { lesson }: EarlierAttempt,
  { version }: OpenedVersion,
): boolean => lesson.sameAs !== undefined && lesson.sameAs === version;

/** True if the attempt reached the last step or answered every question. `done` alone may come from another version. */
export const isAttemptFinished = ({ lesson, progress }: EarlierAttempt): boolean =>
  Math.max(progress.step, progress.reached ?? 0) >= lesson.steps - 1 ||
  lesson.correctAnswers.every((correct, id) => correct === null || id in progress.answers);

/** Returns the first of the steps that lead up to the first unanswered question, or that follow the last question. */
export function stepAfterAnswers(
  answers: SavedAnswers,
  questions: readonly MultipleChoiceQuestion[],
): number {
  const open = questions.findIndex(({ id }) => !(id in answers));
  return ((open === -1 ? questions.at(-1) : questions[open - 1])?.step ?? -1) + 1;
}

/** Returns the attempt's answers to the questions that have kept their meaning. */
export const keptAnswersOf = (
  { lesson: { reusedIds = [] }, progress: { answers } }: EarlierAttempt,
  { questions }: OpenedVersion,
): SavedAnswers =>
  Object.fromEntries(
    questions
      .filter(({ id }) => id in answers && !reusedIds.includes(id))
      .map(({ id }) => [id, answers[id] ?? null]),
  );

/** Returns the step at which a learner continues with these answers from an earlier version. */
export const stepToContinueAt = (answers: SavedAnswers, opened: OpenedVersion): number =>
  Math.min(stepAfterAnswers(answers, opened.questions), opened.steps - 1);

/** Converts an attempt to progress in the opened version. Returns undefined if none of it applies there. */
function convertAttempt(
  attempt: EarlierAttempt,
  opened: OpenedVersion,
): StoredProgress | undefined {
  const isSame = asksSameQuestions(attempt, opened);
  if (isSame && attempt.lesson.steps === opened.steps) return attempt.progress;
  const answers = keptAnswersOf(attempt, opened);
  if (Object.keys(answers).length === 0) return undefined;
  const { began, done, restarts, wrote, compared, sawResult } = attempt.progress;
  // A built-in lesson asks for a written answer only in its last step.
  const [lastBefore, last] = [attempt.lesson.steps - 1, opened.steps - 1];
  const text = opened.endsWithWrittenAnswer ? wrote?.[lastBefore] : undefined;
  const hasCompared = opened.endsWithWrittenAnswer && compared?.[lastBefore];
  return {
    step: isSame && isAttemptFinished(attempt) ? last : stepToContinueAt(answers, opened),
    began,
    done,
    answers,
    ...(restarts !== undefined && { restarts }),
    ...(text !== undefined && { wrote: { [last]: text } }),
    ...(hasCompared && { compared: { [last]: true } }),
    ...(isSame && sawResult && { sawResult }),
  };
}

/**
 * Adds an earlier attempt to the progress in the opened version (`own`). If the learner has answered questions in both,
 * they keep their place and their answers in the opened version.
 */
export function continueAttempt(
  own: StoredProgress | undefined,
  attempt: EarlierAttempt,
  opened: OpenedVersion,
): StoredProgress | undefined {
  const earlier = convertAttempt(attempt, opened);
  if (own === undefined || earlier === undefined) return own ?? earlier;
  if (Object.keys(earlier.answers).length === 0) return own;
  if (Object.keys(own.answers).length === 0) return { ...earlier, done: own.done || earlier.done };
  return {
    ...own,
    answers: { ...earlier.answers, ...own.answers },
    ...(earlier.wrote && { wrote: { ...earlier.wrote, ...own.wrote } }),
    ...(restartsOf(earlier) > restartsOf(own) && { restarts: restartsOf(earlier) }),
  };
}
