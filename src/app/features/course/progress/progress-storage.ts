/* Records what a learner does in a lesson. */
import { emptyProgress, type StoredProgress } from '../../../../formats/lesson-progress.js';
import {
  questionStepsOf,
  type MultipleChoiceQuestion,
} from '../../../../teaching/scenarios/lesson-questions.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { questionsOf } from './lesson-id.js';
import {
  customLessonOf,
  isReadableRecord,
  loadLessonProgress,
  progressKeyOf,
} from './load-progress.js';
import { progressStoreOf } from './progress-stores.js';
import { setAside } from './record-storage.js';
import { stepIdentitiesOf } from './step-identity.js';
import { countLessonSteps } from './step-lookup.js';

/** Records whether inherited answers belong to this lesson. If not, they are left for another lesson to take. */
export function resolveInheritedAnswers(runDescription: RunDescription, areOwn: boolean): void {
  const progress = loadLessonProgress(runDescription);
  if (progress.inherited !== 'unconfirmed') return;
  saveProgress(runDescription, areOwn ? { ...progress, inherited: 'confirmed' } : emptyProgress());
}

/**
 * True if the learner has finished this attempt, so that its answers stay as they are. A test ends with the answer to its
 * last question, and a lesson with its result.
 */
export function isAttemptOver(runDescription: RunDescription): boolean {
  const { answers, sawResult = false } = loadLessonProgress(runDescription);
  const last = runDescription.lesson?.test ? questionsOf(runDescription).at(-1) : undefined;
  return last === undefined ? sawResult : last.id in answers;
}

const workedOn = (progress: StoredProgress): StoredProgress => ({
  ...progress,
  finishedAt: Date.now(),
});

export function saveCurrentStep(runDescription: RunDescription, step: number): void {
  const progress = loadLessonProgress(runDescription);
  const { lesson } = runDescription;
  const done = progress.done || (lesson !== undefined && step >= countLessonSteps(lesson) - 1);
  const furthest = furthestStepReached(runDescription);
  const advanced = step > furthest && !progress.done ? workedOn(progress) : progress;
  saveProgress(runDescription, { ...advanced, step, done, reached: Math.max(furthest, step) });
}

/** Returns the highest step that the learner has reached, even if they have gone back since. */
export function furthestStepReached(runDescription: RunDescription): number {
  const { step, reached = 0 } = loadLessonProgress(runDescription);
  return Math.max(step, reached);
}

/** Saves a written answer. It is called as the learner types. */
export function saveFreeTextAnswer(
  runDescription: RunDescription,
  step: number,
  text: string,
): void {
  const progress = loadLessonProgress(runDescription);
  const timed = progress.sawResult ? progress : workedOn(progress);
  saveProgress(runDescription, { ...timed, wrote: { ...progress.wrote, [step]: text } });
}

/**
 * True if a new answer to a question would be graded. A finished lesson takes none, even to a question that was passed
 * over. A test lets no question be passed over, so a finished one still takes the answer to an added question.
 */
export function takesAnswer(runDescription: RunDescription, questionId: number): boolean {
  const { answers, carried } = loadLessonProgress(runDescription);
  const [isAnswered, isOver] = [questionId in answers, isAttemptOver(runDescription)];
  if (runDescription.lesson?.test !== true) return !isAnswered && !isOver;
  return !isAnswered || !(isOver || carried?.[questionId]?.isFinal === true);
}

/**
 * Saves an answer. A lesson grades the first answer to each question. A test grades the last answer given before the
 * test ends.
 */
export function saveLessonAnswer(
  runDescription: RunDescription,
  step: number,
  answerIndex: number | null,
): void {
  const question = questionsOf(runDescription).find((one) => one.step === step);
  const progress = loadLessonProgress(runDescription);
  if (question === undefined) {
    saveProgress(runDescription, { ...progress, compared: { ...progress.compared, [step]: true } });
    return;
  }
  if (!takesAnswer(runDescription, question.id)) return;
  const answer = answerIndex === null ? null : (question.answers[answerIndex]?.id ?? null);
  const { [question.id]: _, ...carried } = progress.carried ?? {};
  saveProgress(runDescription, {
    ...workedOn(progress),
    ...(progress.carried && { carried }),
    answers: { ...progress.answers, [question.id]: answer },
  });
}

/**
 * A question with the id of the learner's graded answer. The id is null if the learner revealed the solution, and
 * undefined if the question is unanswered.
 */
export interface AnsweredQuestion extends MultipleChoiceQuestion {
  readonly answerId: number | null | undefined;
}

export function questionsWithSavedAnswers(
  runDescription: RunDescription,
): readonly AnsweredQuestion[] {
  const { answers } = loadLessonProgress(runDescription);
  return questionsOf(runDescription).map((question) => ({
    ...question,
    answerId: answers[question.id],
  }));
}

/**
 * Returns the index of the learner's graded answer among a step's options. Returns null if the learner continued
 * without choosing, and undefined if the question is unanswered.
 */
export function savedAnswerIndex(
  runDescription: RunDescription,
  step: number,
): number | null | undefined {
  const question = questionsWithSavedAnswers(runDescription).find((one) => one.step === step);
  if (question === undefined)
    return loadLessonProgress(runDescription).compared?.[step] ? null : undefined;
  if (question.answerId === null) return null;
  const index = question.answers.findIndex(({ id }) => id === question.answerId);
  return index === -1 ? undefined : index;
}

/** Lists the steps whose questions the learner answered in another edition of the lesson. */
export function stepsWithCarriedAnswers(runDescription: RunDescription): readonly number[] {
  const { carried = {} } = loadLessonProgress(runDescription);
  return questionsOf(runDescription).flatMap(({ id, step }) => (id in carried ? step : []));
}

export function saveResultSeen(runDescription: RunDescription): void {
  saveProgress(runDescription, { ...loadLessonProgress(runDescription), sawResult: true });
}

/**
 * Clears the learner's progress. The restart is counted if there were any answers, because the learner now knows the
 * correct ones.
 */
export function resetLessonProgress(runDescription: RunDescription): void {
  const {
    answers,
    wrote = {},
    restarts: before = 0,
    inherited,
  } = loadLessonProgress(runDescription);
  const restarts = before + Number(Object.keys({ ...answers, ...wrote }).length > 0);
  const cleared: StoredProgress = {
    ...emptyProgress(),
    ...(inherited && { inherited: 'confirmed' }),
  };
  saveProgress(runDescription, restarts > 0 ? { ...cleared, restarts } : cleared);
}

function saveProgress(runDescription: RunDescription, progress: StoredProgress): void {
  const lesson = customLessonOf(runDescription);
  const record = {
    ...progress,
    ...(lesson === undefined
      ? { asked: questionStepsOf(questionsOf(runDescription)) }
      : { steps: stepIdentitiesOf(lesson) }),
    ...(lesson?.corrects !== undefined && { corrects: lesson.corrects }),
  };
  const [store, key] = [progressStoreOf(runDescription), progressKeyOf(runDescription)];
  const earlier = store.load()[key];
  const isSuccessor = earlier === undefined || isReadableRecord(earlier, runDescription);
  store.save({ ...(!isSuccessor && setAside(key, earlier)), [key]: record });
}
