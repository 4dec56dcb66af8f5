import type { Lesson } from './run-description.js';
import type { LessonAnswer, LessonStep } from './lesson-steps.js';

/** A question with answers to choose from. Its id and its answers' ids stay the same when they are reworded or moved. */
export interface MultipleChoiceQuestion {
  readonly id: number;
  /** The number of its step, counted from 0 through all runs of the lesson. */
  readonly step: number;
  readonly ask: NonNullable<LessonStep['ask']>;
  readonly figure: NonNullable<LessonStep['figure']>;
  readonly answers: readonly (LessonAnswer & { readonly id: number })[];
  readonly scored?: true;
}

/** Lists a lesson's multiple-choice questions. Free-text questions are omitted because they are not scored. */
export function listLessonQuestions({
  parts,
}: Pick<Lesson, 'parts'>): readonly MultipleChoiceQuestion[] {
  return parts
    .flatMap(({ steps }) => steps)
    .flatMap(({ id, ask = '', figure = [], answers, scored }, step) =>
      answers === undefined
        ? []
        : [
            {
              id,
              step,
              ask,
              figure,
              answers: answers.map((item, i) => ({ id: i, ...item })),
              ...(scored === true && { scored }),
            },
          ],
    )
    .map((item, i) => ({ ...item, id: item.id ?? i }));
}

/** Returns the questions that count towards the score: those that are marked as `scored`, or all if none is. */
export function scoredQuestionsAmong<Question extends MultipleChoiceQuestion>(
  questions: readonly Question[],
): readonly Question[] {
  const marked = questions.filter(({ scored }) => scored);
  return marked.length > 0 ? marked : questions;
}
