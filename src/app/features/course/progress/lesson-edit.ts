/* Remembers which lesson the author has changed since they last shared it. */
import {
  booleanValidator,
  boundedStringValidator,
  listValidator,
  nullableValidator,
  numberValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import type { AnswerIdentity } from '../../../../formats/lesson-progress.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { DraftKey, Drafts } from '../../../store/state/drafts.js';
import type { StepWording } from './step-identity.js';

/** A step as students know it. */
export interface SharedStep extends StepWording {
  readonly id: number;
  readonly picture: string;
  /** The id of its correct answer, or null if it has none. */
  readonly correctId: number | null;
  /** The id that the step has for as long as it is replaced by another question. */
  readonly replacementId: number;
}

/** The editor's work on one lesson, from the first change until the lesson is shared. */
export interface LessonEdit {
  readonly lessonId: string;
  /** The steps of the shared lesson that is being corrected. A new lesson has none. */
  readonly sharedSteps: readonly SharedStep[];
  /** False until the author has said whether this is a correction or a new lesson. */
  readonly isDecided: boolean;
}

const anyText = boundedStringValidator(Infinity);

export const LESSON_EDIT_KEY: DraftKey<LessonEdit> = {
  name: 'lesson-edit',
  outlastsTab: true,
  validate: objectValidator<LessonEdit>({
    lessonId: anyText,
    sharedSteps: listValidator(
      Infinity,
      objectValidator<SharedStep>({
        id: numberValidator,
        correctId: nullableValidator(numberValidator),
        replacementId: numberValidator,
        picture: anyText,
        text: anyText,
        answers: listValidator(
          Infinity,
          objectValidator<AnswerIdentity>({ id: numberValidator, text: anyText }),
        ),
      }),
    ),
    isDecided: booleanValidator,
  }),
};

/** Returns the work on a lesson, or undefined if students may have the lesson as it is now. */
export function findLessonEdit(
  drafts: Drafts,
  runDescription: RunDescription | null,
): LessonEdit | undefined {
  const edit = drafts.read(LESSON_EDIT_KEY);
  return edit !== undefined && edit.lessonId === runDescription?.lesson?.name ? edit : undefined;
}

/** True while the editor's question is open. The lesson cannot be shared meanwhile, because that would answer it. */
export const isEditUndecided = (drafts: Drafts, runDescription: RunDescription | null): boolean =>
  findLessonEdit(drafts, runDescription)?.isDecided === false;

/** Records that students may now have a lesson, so that the editor asks about its next change. */
export function markLessonShared(drafts: Drafts, runDescription: RunDescription | null): void {
  if (findLessonEdit(drafts, runDescription)?.isDecided) drafts.write(LESSON_EDIT_KEY, undefined);
}
