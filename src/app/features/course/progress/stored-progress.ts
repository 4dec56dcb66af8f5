import type { StepIdentity } from './step-identity.js';

export const PROGRESS_STORAGE_KEY = 'raftarium.lessons';

/** A learner's progress in one lesson, as it is saved in the browser. */
export interface StoredProgress {
  /** The step at which the learner stopped, from 0. */
  readonly step: number;
  /** The time at which the learner started the lesson, in ms since 1970. */
  readonly began: number;
  /**
   * The time of the learner's latest work, in ms since 1970. It stops once they have finished, and is missing if it was
   * not recorded.
   */
  readonly finishedAt?: number;
  /** Missing if the attempt began in an earlier release, whose introduction saved its progress in other lessons. */
  readonly isSeparate?: true;
  /** True if the learner has reached the last step. */
  readonly done: boolean;
  /**
   * Maps each question's id to the id of the answer that is graded. Null means that the learner revealed the correct
   * answer without choosing.
   */
  readonly answers: SavedAnswers;
  /** The furthest step that the learner has reached, if it is not the current one. */
  readonly reached?: number;
  /** The step of each question when this was saved. Only built-in lessons that were reordered have it. */
  readonly asked?: readonly number[];
  /** The sentences that the learner wrote, by the number of their step. */
  readonly wrote?: Readonly<Record<number, string>>;
  /** The steps at which the learner has compared a written answer with the expected points. */
  readonly compared?: Readonly<Record<number, true>>;
  /** True if the learner has completed the last step, and so has seen the result. */
  readonly sawResult?: boolean;
  /** The number of times that the learner cleared their answers; missing if never. */
  readonly restarts?: number;
  /** The steps to which the answers belong. Built-in lessons and progress from earlier releases lack them. */
  readonly steps?: readonly StepIdentity[];
  /**
   * Set if the answers were taken from an earlier release, which did not record their questions. They are unconfirmed
   * while they may belong to another lesson with the same title.
   */
  readonly inherited?: 'unconfirmed' | 'confirmed';
}

export type SavedAnswers = Readonly<Record<number, number | null>>;

export const restartsOf = ({ restarts = 0 }: StoredProgress): number => restarts;
