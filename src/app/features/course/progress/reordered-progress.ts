import type { MultipleChoiceQuestion } from '../../../../teaching/scenarios/lesson-questions.js';
import { stepAfterAnswers } from './earlier-attempt.js';
import { findLegacyLesson } from '../../../../formats/migrations/records/old-lesson-titles.js';
import type { StoredProgress } from './stored-progress.js';

/**
 * The progress keys of the built-in lessons whose steps were reordered. They kept their questions, their length and
 * their last step. A later version of such a lesson has another key.
 */
const REORDERED_LESSONS = new Set(['majority', 'five-logs']);

/**
 * Returns the step of each question, in order of id, or undefined if the lesson was never reordered. Old links contain
 * the lesson in its old order, so both orders stay in use.
 */
export function questionStepsOf(
  key: string,
  questions: readonly MultipleChoiceQuestion[],
): readonly number[] | undefined {
  if (!REORDERED_LESSONS.has(key)) return undefined;
  return questions.toSorted((a, b) => a.id - b.id).map(({ step }) => step);
}

/**
 * Adapts progress that was saved with the steps in another order. A learner who stopped among the moved steps continues
 * with the steps that lead up to their first unanswered question, and so misses none.
 */
export function adaptToStepOrder(
  progress: StoredProgress,
  key: string,
  questions: readonly MultipleChoiceQuestion[],
): StoredProgress {
  const now = questionStepsOf(key, questions);
  const before = Array.isArray(progress.asked) ? progress.asked : findLegacyLesson(key)?.asked;
  if (now === undefined || before === undefined) return progress;
  const moved = now.flatMap((step, id) => (step === before[id] ? [] : [step, before[id] ?? step]));
  if (progress.step < Math.min(...moved) || progress.step > Math.max(...moved)) return progress;
  if (questions.every(({ id }) => id in progress.answers)) return progress;
  return { ...progress, step: stepAfterAnswers(progress.answers, questions) };
}
