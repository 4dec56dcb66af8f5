import type { Lesson } from './run-description.js';
import type { LessonAnswer, LessonStep } from './lesson-steps.js';

/** A scored question. Its id and its answers' ids stay the same when they are reworded or moved. */
export interface MultipleChoiceQuestion {
  readonly id: number;
  /** The number of its step, counted from 0 through all runs of the lesson. */
  readonly step: number;
  readonly ask: NonNullable<LessonStep['ask']>;
  readonly figure: NonNullable<LessonStep['figure']>;
  readonly answers: readonly (LessonAnswer & { readonly id: number })[];
}

/** Lists a lesson's multiple-choice questions. Free-text questions are omitted because they are not scored. */
export function listLessonQuestions({
  parts,
}: Pick<Lesson, 'parts'>): readonly MultipleChoiceQuestion[] {
  return parts
    .flatMap(({ steps }) => steps)
    .flatMap(({ id, ask = '', figure = [], answers }, step) =>
      answers === undefined
        ? []
        : [{ id, step, ask, figure, answers: answers.map((item, i) => ({ id: i, ...item })) }],
    )
    .map((item, i) => ({ ...item, id: item.id ?? i }));
}
