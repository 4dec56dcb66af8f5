import type { Lesson } from './document.js';
import type { Answer, Step } from './steps.js';

/** The ids of a question and its answers stay the same when they are reworded or moved. */
export interface Question {
  readonly id: number;
  /** The number of its step, counted from 0 through all runs of the lesson. */
  readonly step: number;
  readonly ask: NonNullable<Step['ask']>;
  readonly figure: NonNullable<Step['figure']>;
  readonly answers: readonly (Answer & { readonly id: number })[];
}

/** Only multiple-choice questions are scored, so open questions are left out. */
export function questionsIn({ parts }: Pick<Lesson, 'parts'>): readonly Question[] {
  return parts
    .flatMap(({ steps }) => steps)
    .flatMap(({ id, ask = '', figure = [], answers }, step) =>
      answers === undefined
        ? []
        : [{ id, step, ask, figure, answers: answers.map((one, i) => ({ id: i, ...one })) }],
    )
    .map((one, i) => ({ ...one, id: one.id ?? i }));
}
