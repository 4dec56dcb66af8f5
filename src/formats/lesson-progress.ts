/* What a learner's browser stores about lessons. The field names are part of the format. */
import type { LocalizedText } from '../teaching/scenarios/localized-text.js';

export const PROGRESS_STORAGE_KEY = 'raftarium.lessons';

/** A learner's progress in one lesson. */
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
  /** True if the attempt is known to be at this lesson alone, and not a part of the introduction. */
  readonly isSeparate?: true;
  /** True if the learner has reached the last step. */
  readonly done: boolean;
  /**
   * Maps each question's id to the id of the answer that is graded. Null means that the learner revealed the correct
   * answer without choosing.
   */
  readonly answers: SavedAnswers;
  /** The questions that were answered in another edition of a teacher's lesson, by id, in the words of that edition. */
  readonly carried?: Readonly<Record<number, CarriedAnswer>>;
  /** The furthest step that the learner has reached, if it is not the current one. */
  readonly reached?: number;
  /** The step of each question in a built-in lesson, in order of id. A link can have the steps in another order. */
  readonly asked?: readonly number[];
  /** The sentences that the learner wrote, by the number of their step. */
  readonly wrote?: Readonly<Record<number, string>>;
  /** The steps at which the learner has compared a written answer with the expected points. */
  readonly compared?: Readonly<Record<number, true>>;
  /** True if the learner has completed the last step, and so has seen the result. */
  readonly sawResult?: boolean;
  /** The number of times that the learner cleared their answers; missing if never. */
  readonly restarts?: number;
  /** The steps to which the answers belong, in a teacher's lesson. */
  readonly steps?: readonly StepIdentity[];
  /** The field `corrects` of a teacher's lesson. */
  readonly corrects?: string;
  /**
   * Set if the answers were stored without their questions. They are unconfirmed while they may belong to another
   * lesson with the same title.
   */
  readonly inherited?: 'unconfirmed' | 'confirmed';
}

export type SavedAnswers = Readonly<Record<number, number | null>>;

/** A question and the learner's answer, in the lesson's first language. The answer is empty if they chose none. */
export interface CarriedAnswer {
  readonly ask: string;
  readonly answer: string;
  /** True if the learner had finished that edition, so that even a test does not let them change the answer. */
  readonly isFinal?: true;
}

export const restartsOf = ({ restarts = 0 }: StoredProgress): number => restarts;

export const emptyProgress = (): StoredProgress => ({
  step: 0,
  began: Date.now(),
  isSeparate: true,
  done: false,
  answers: {},
});

export interface AnswerIdentity {
  readonly id: number;
  readonly text: string;
}

/** What a student sees in a step before answering. */
export interface StepIdentity {
  /** The id under which the answer is saved; null if the step has no multiple-choice question. */
  readonly id: number | null;
  /** True if the lesson's file states both its ID and the step's id, and so promises not to reuse them. */
  readonly isIdPermanent: boolean;
  /** A checksum of the run's seed, the cluster's roles and logs, and the step's figure. */
  readonly picture: string;
  /** The background, the question and the button's label, on three lines. */
  readonly text: string;
  readonly answers: readonly AnswerIdentity[];
  /** The id of the correct answer. It is missing in older records. */
  readonly correctId?: number | undefined;
  /** The id of a step without a multiple-choice question, if the file states one. */
  readonly stepId?: number | undefined;
}

/** An answer that the learner typed. */
export interface SavedText {
  /** Null if the answer was stored without its question. */
  readonly question: LocalizedText | null;
  readonly text: string;
  /** True if the open lesson has a field for this answer. */
  readonly isStillAsked: boolean;
  /** The number of times that the learner had started over before writing it. */
  readonly restarts: number;
}

/** Lists the answers that the learner typed in one attempt, without the empty ones. */
export const listSavedTexts = (
  progress: StoredProgress,
  describeStep: (step: number) => Pick<SavedText, 'question' | 'isStillAsked'>,
): readonly SavedText[] =>
  Object.entries(progress.wrote ?? {})
    .filter(([, text]) => typeof text === 'string' && text.trim() !== '')
    .map(([step, text]) => ({
      ...describeStep(Number(step)),
      text: text.trim(),
      restarts: restartsOf(progress),
    }));
