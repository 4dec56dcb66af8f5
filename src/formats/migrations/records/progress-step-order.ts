import { questionStepsOf } from '../../../teaching/scenarios/lesson-questions.js';
import { lessonVersionKey } from '../../../teaching/scenarios/lesson-versions.js';
import type { StoredProgress } from '../../lesson-progress.js';
import { findLegacyLesson } from './old-lesson-titles.js';
import { stepAfterAnswers, type OpenedLesson } from './progress-records.js';

/**
 * The progress keys of the built-in lessons whose steps were reordered. They kept their questions, their length and
 * their last step. Links contain them in both orders.
 */
const REORDERED_LESSONS = new Set(['majority', 'five-logs']);

/**
 * Adapts progress that was saved with the steps in another order. A learner who stopped among the moved steps continues
 * with the steps that lead up to their first unanswered question, and so misses none.
 */
export function adaptToStepOrder(progress: StoredProgress, lesson: OpenedLesson): StoredProgress {
  const key = lessonVersionKey(lesson.id, lesson.version);
  const before = Array.isArray(progress.asked) ? progress.asked : findLegacyLesson(key)?.asked;
  if (!REORDERED_LESSONS.has(key) || before === undefined) return progress;
  const moved = questionStepsOf(lesson.questions).flatMap((step, id) =>
    step === before[id] ? [] : [step, before[id] ?? step],
  );
  if (progress.step < Math.min(...moved) || progress.step > Math.max(...moved)) return progress;
  if (lesson.questions.every(({ id }) => id in progress.answers)) return progress;
  return { ...progress, step: stepAfterAnswers(progress.answers, lesson) };
}
