/* Reads single records of progress, including those that number their answers by position. */
import {
  boundedStringValidator,
  booleanValidator,
  listValidator,
  nullableValidator,
  numberValidator,
  objectValidator,
  validatorWithDefault,
} from '../../../core/history/json-validators.js';
import { tryValidate } from '../../../core/history/validation.js';
import type { MultipleChoiceQuestion } from '../../../teaching/scenarios/lesson-questions.js';
import type { LessonStep } from '../../../teaching/scenarios/lesson-steps.js';
import { lessonVersionKey } from '../../../teaching/scenarios/lesson-versions.js';
import type {
  AnswerIdentity,
  SavedAnswers,
  StepIdentity,
  StoredProgress,
} from '../../lesson-progress.js';
import { findLegacyLesson, type LegacyLessonLayout } from './old-lesson-titles.js';

/** The value in the browser's storage: a record of any format under each key. It is never changed to convert it. */
export type ProgressRecords = Readonly<Record<string, unknown>>;

/** The lesson for which records are read. */
export interface OpenedLesson {
  readonly id: string;
  readonly version: string | undefined;
  readonly steps: readonly LessonStep[];
  readonly questions: readonly MultipleChoiceQuestion[];
}

/** The first format. `first` maps a step's number to the position of the chosen answer. */
interface PositionalProgress extends Pick<StoredProgress, 'step' | 'began'> {
  readonly first: SavedAnswers;
}

const anyText = boundedStringValidator(Infinity);

const stepIdentitiesValidator = listValidator(
  Infinity,
  objectValidator<StepIdentity>({
    id: nullableValidator(numberValidator),
    isIdPermanent: booleanValidator,
    picture: anyText,
    text: anyText,
    answers: listValidator(
      Infinity,
      objectValidator<AnswerIdentity>({ id: numberValidator, text: anyText }),
    ),
    correctId: validatorWithDefault(undefined, numberValidator),
    stepId: validatorWithDefault(undefined, numberValidator),
  }),
);

function isProgress(value: unknown): value is StoredProgress | PositionalProgress {
  const { step, began, answers, first, steps } = (value ?? {}) as Partial<
    StoredProgress & PositionalProgress
  >;
  const anyAnswers = answers ?? first;
  return (
    Number.isInteger(step) &&
    Number.isFinite(began) &&
    typeof anyAnswers === 'object' &&
    anyAnswers !== null &&
    (steps === undefined || tryValidate((ctx) => stepIdentitiesValidator(steps, '', ctx)).ok)
  );
}

/**
 * Returns a record as today's progress, or undefined if it is missing or damaged. A record that numbers its answers by
 * position can be read only for the lesson that it belongs to.
 */
export function readProgressRecord(
  record: unknown,
  lesson?: OpenedLesson,
): StoredProgress | undefined {
  if (!isProgress(record)) return undefined;
  if ('answers' in record) return record;
  return lesson && withPositionsAsIds(record, findLegacyLesson(lesson.id) ?? layoutOf(lesson));
}

/** Returns the progress in one version of a built-in lesson. That of its first version may be stored under its title. */
export function readVersionProgress(
  records: ProgressRecords,
  lesson: OpenedLesson,
  version: string | undefined,
): StoredProgress | undefined {
  const title = version === undefined ? findLegacyLesson(lesson.id)?.title : undefined;
  return (
    readProgressRecord(records[lessonVersionKey(lesson.id, version)], lesson) ??
    (title === undefined ? undefined : readProgressRecord(records[title], lesson))
  );
}

const layoutOf = ({ steps, questions }: OpenedLesson): LegacyLessonLayout => ({
  steps: steps.length,
  asked: questions.map(({ step }) => step),
});

function withPositionsAsIds(
  { step, began, first }: PositionalProgress,
  { steps, asked }: LegacyLessonLayout,
): StoredProgress {
  const answers = asked.flatMap((at, id) => (at in first ? [[id, first[at] ?? null]] : []));
  const last = steps - 1;
  return {
    step,
    began,
    done: steps > 0 && (step >= last || last in first),
    answers: Object.fromEntries(answers) as SavedAnswers,
    // This format also has an entry for a written answer that the learner has compared.
    ...(last in first && !asked.includes(last) && { compared: { [last]: true } }),
  };
}

/** Returns the first of the steps that lead up to the first unanswered question, or that follow the last question. */
export function stepAfterAnswers(
  answers: SavedAnswers,
  { steps, questions }: OpenedLesson,
): number {
  const open = questions.findIndex(({ id }) => !(id in answers));
  const answered = open === -1 ? questions.at(-1) : questions[open - 1];
  return Math.min((answered?.step ?? -1) + 1, steps.length - 1);
}
