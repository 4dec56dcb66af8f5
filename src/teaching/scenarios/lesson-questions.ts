import type { Lesson } from './scenario-document.js';
import type { LessonAnswer, LessonStep } from './lesson-steps.js';

/** The ids of a question and its answers stay the same when they are reworded or moved. */
export interface MultipleChoiceQuestion {
  readonly id: number;
  /** The number of its step, counted from 0 through all runs of the lesson. */
  readonly step: number;
  readonly ask: NonNullable<LessonStep['ask']>;
  readonly figure: NonNullable<LessonStep['figure']>;
  readonly answers: readonly (LessonAnswer & { readonly id: number })[];
}

/** Only multiple-choice questions are scored, so open questions are left out. */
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
