/*
 * Converts stored progress of any age to today's type. Old records stay in storage as they are, and are converted each
 * time that a lesson is read.
 */
import {
  isBuiltInLesson,
  lessonVersionKey,
  versionKeyCoversLesson,
} from '../../../teaching/scenarios/lesson-versions.js';
import { ENDING_STEP } from '../../../teaching/scenarios/run-description.js';
import {
  emptyProgress,
  listSavedTexts,
  type StoredProgress,
  type SavedText,
} from '../../lesson-progress.js';
import { stableLessonName } from './old-lesson-titles.js';
import { continueAttempt, listEarlierAttempts } from './progress-earlier-versions.js';
import { copiedVersionOf, progressForCopy } from './progress-of-copies.js';
import {
  readProgressRecord,
  readVersionProgress,
  stepAfterAnswers,
  type OpenedLesson,
  type ProgressRecords,
} from './progress-records.js';
import { adaptToStepOrder } from './progress-step-order.js';

/**
 * Returns the progress in a built-in lesson, with the answers from earlier versions that still apply. The lesson counts
 * as finished if the learner finished any version.
 */
export function readBuiltInProgress(
  records: ProgressRecords,
  lesson: OpenedLesson,
): StoredProgress {
  const own = readVersionProgress(records, lesson, lesson.version);
  const progress = listEarlierAttempts(records, lesson).reduceRight(
    (later, attempt) => continueAttempt(later, attempt, lesson),
    own && adaptToStepOrder(own, lesson),
  );
  if (progress === undefined) {
    const done = Object.entries(records).some(
      ([key, record]) =>
        versionKeyCoversLesson(stableLessonName(key), lesson.id) &&
        readProgressRecord(record, lesson)?.done === true,
    );
    return { ...emptyProgress(), done };
  }
  const last = lesson.steps.length - 1;
  // A learner who stopped at the result stays there, even if the lesson has gained an ending since.
  if (progress.sawResult && progress.step === last - 1 && progress.reached === last - 1)
    return { ...progress, step: last, reached: last };
  // A step after the last one comes from a longer copy, which was saved under the same key.
  return progress.step > last
    ? { ...progress, step: stepAfterAnswers(progress.answers, lesson) }
    : progress;
}

/**
 * Returns the progress in a teacher's lesson that was stored under its ID or title alone, without its questions.
 * `hasOwnId` says that no other lesson can have that key, and `isTaken` that another lesson has claimed the record.
 */
export function readProgressWithoutQuestions(
  records: ProgressRecords,
  lesson: OpenedLesson,
  { hasOwnId, isTaken }: { readonly hasOwnId: boolean; readonly isTaken: boolean },
): StoredProgress | undefined {
  if (isBuiltInLesson(lesson.id)) {
    const version = copiedVersionOf(lesson);
    const shared = readVersionProgress(records, lesson, version);
    return shared && progressForCopy(shared, { ...lesson, version });
  }
  const progress = isTaken ? undefined : readProgressRecord(records[lesson.id], lesson);
  if (progress === undefined) return undefined;
  if (hasOwnId) return { ...progress, inherited: 'confirmed' };
  return couldBelongTo(progress, lesson) ? { ...progress, inherited: 'unconfirmed' } : undefined;
}

/** True if progress that does not record its questions has answers, and has the right shape for this lesson. */
function couldBelongTo(
  { step, reached, done, answers, wrote = {}, restarts }: StoredProgress,
  { steps, questions }: OpenedLesson,
): boolean {
  const last = steps.filter((one) => one !== ENDING_STEP).length - 1;
  const isEmpty = step === 0 && !restarts && Object.keys({ ...answers, ...wrote }).length === 0;
  const endsAlike = reached === undefined || done === (reached === last);
  const isOffered = ([id, chosen]: [string, number | null]): boolean =>
    questions.some(
      (one) =>
        one.id === Number(id) &&
        (chosen === null || one.answers.some((answer) => answer.id === chosen)),
    );
  return (
    !isEmpty &&
    Math.max(step, reached ?? 0) <= last &&
    endsAlike &&
    Object.entries(answers).every(isOffered)
  );
}

/** Lists the texts that are stored under a lesson's ID and version. A teacher's lesson may have left them there. */
export function listTextsWithoutQuestions(
  records: ProgressRecords,
  lesson: OpenedLesson,
): readonly SavedText[] {
  const progress = readProgressRecord(
    records[lessonVersionKey(lesson.id, copiedVersionOf(lesson))],
  );
  return progress === undefined
    ? []
    : listSavedTexts(progress, (step) => ({
        question: null,
        isStillAsked: lesson.steps[step]?.points !== undefined,
      }));
}
