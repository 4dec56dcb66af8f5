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
  readonly scored?: boolean;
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
              ...(scored !== undefined && { scored }),
            },
          ],
    )
    .map((item, i) => ({ ...item, id: item.id ?? i }));
}

/** Returns whether a question counts towards the score. It does unless its author has said otherwise. */
export const isScored = ({ scored }: Pick<LessonStep, 'scored'>): boolean => scored !== false;

/** Returns the step of each question, in order of id. */
export const questionStepsOf = (questions: readonly MultipleChoiceQuestion[]): readonly number[] =>
  questions.toSorted((a, b) => a.id - b.id).map(({ step }) => step);
