/* Answers what the learner has done in a lesson, from the records of all its versions and editions. */
import {
  emptyProgress,
  listSavedTexts,
  restartsOf,
  type StoredProgress,
  type SavedText,
} from '../../../../formats/lesson-progress.js';
import {
  listEarlierAttempts,
  listTextsOfEarlierVersions,
  type EarlierAttempt,
} from '../../../../formats/migrations/records/progress-earlier-versions.js';
import {
  readEarlierIntroduction,
  type EarlierIntroduction,
} from '../../../../formats/migrations/records/progress-introduction.js';
import {
  readProgressRecord,
  type OpenedLesson,
  type ProgressRecords,
} from '../../../../formats/migrations/records/progress-records.js';
import {
  listTextsWithoutQuestions,
  readBuiltInProgress,
  readProgressWithoutQuestions,
} from '../../../../formats/migrations/records/progress.js';
import { INTRODUCTION_NAME } from '../../../../teaching/scenarios/lesson-names.js';
import { lessonVersionKey } from '../../../../teaching/scenarios/lesson-versions.js';
import {
  stepsOfLesson,
  type Lesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from './built-in-lesson.js';
import { carryOverProgress, type EditionProgress } from './carry-over-progress.js';
import { hasOwnId, isEditionId, lessonIdOf, questionsOf } from './lesson-id.js';
import { studentListIdOf } from './lesson-students.js';
import { pairSteps, type Edition } from './matching-steps.js';
import { progressStoreOf, storeOfStudent } from './progress-stores.js';
import { editionCodeOf, stepIdentitiesOf } from './step-identity.js';

export type { EarlierAttempt };

/** Returns the lesson if it is a teacher's. */
export const customLessonOf = (runDescription: RunDescription): Lesson | undefined =>
  builtInLessonOf(runDescription) === null ? runDescription.lesson : undefined;

/** The key under which progress is saved. Each edition of a teacher's lesson has its own key. */
export function progressKeyOf(runDescription: RunDescription): string {
  const name = lessonIdOf(runDescription);
  const lesson = customLessonOf(runDescription);
  return lesson === undefined
    ? lessonVersionKey(name, runDescription.version)
    : `${name}#${editionCodeOf(lesson)}`;
}

const openedLessonOf = (runDescription: RunDescription): OpenedLesson => ({
  id: lessonIdOf(runDescription),
  version: runDescription.version,
  steps: runDescription.lesson === undefined ? [] : stepsOfLesson(runDescription.lesson),
  questions: questionsOf(runDescription),
});

const editionOf = (lesson: Lesson): Edition => ({
  code: editionCodeOf(lesson),
  corrects: lesson.corrects,
  steps: stepIdentitiesOf(lesson),
});

/** Lists the progress in every edition of a teacher's lesson that the learner has opened. */
function findEditions(
  records: ProgressRecords,
  runDescription: RunDescription,
  lesson: Lesson,
): readonly EditionProgress[] {
  const id = lessonIdOf(runDescription);
  return Object.entries(records).flatMap(([key, record]) => {
    const end = key.lastIndexOf('#');
    const [otherId, code] = [key.slice(0, end), key.slice(end + 1)];
    const progress = isEditionId(runDescription, otherId) ? readProgressRecord(record) : undefined;
    if (progress?.steps === undefined) return [];
    const edition = { code, corrects: progress.corrects, steps: progress.steps };
    return { edition, progress, isOwn: otherId === id && code === editionCodeOf(lesson) };
  });
}

/** Returns the progress in a lesson, with the answers that the learner gave to its questions in any version or edition. */
export const loadLessonProgress = (runDescription: RunDescription): StoredProgress =>
  readLessonProgress(progressStoreOf(runDescription).load(), runDescription);

/** Returns the learner's place in a lesson for a list of lessons. It reveals no answer, so it needs no name. */
export function loadLessonPlace(runDescription: RunDescription): LessonPlace {
  const records = storeOfStudent(studentListIdOf(runDescription)).load();
  const { step, reached = 0, done } = readLessonProgress(records, runDescription);
  return { step, reached: Math.max(step, reached), done };
}

type LessonPlace = Required<Pick<StoredProgress, 'step' | 'reached' | 'done'>>;

/** False for a record that is damaged, or that a later release has written in another format. */
export const isReadableRecord = (record: unknown, runDescription: RunDescription): boolean =>
  readProgressRecord(record, openedLessonOf(runDescription)) !== undefined;

function readLessonProgress(
  records: ProgressRecords,
  runDescription: RunDescription,
): StoredProgress {
  const opened = openedLessonOf(runDescription);
  const lesson = customLessonOf(runDescription);
  if (lesson === undefined) return readBuiltInProgress(records, opened);
  const editions = findEditions(records, runDescription, lesson);
  return (
    carryOverProgress(editionOf(lesson), editions) ??
    readProgressWithoutQuestions(records, opened, {
      hasOwnId: hasOwnId(lesson),
      isTaken: editions.some(({ progress }) => progress.inherited !== undefined),
    }) ??
    emptyProgress()
  );
}

/** Lists the learner's attempts at earlier versions of a built-in lesson, oldest first. */
export const findEarlierAttempts = (runDescription: RunDescription): readonly EarlierAttempt[] =>
  builtInLessonOf(runDescription) === null
    ? []
    : listEarlierAttempts(progressStoreOf(runDescription).load(), openedLessonOf(runDescription));

export const findEarlierIntroduction = (): EarlierIntroduction | null =>
  readEarlierIntroduction(storeOfStudent(INTRODUCTION_NAME).load());

/**
 * Lists what the learner typed in any version of a lesson, unless one of the lesson's text fields contains it now.
 * Starting over clears only the answers to questions that the lesson still asks.
 */
export function listEarlierTexts(runDescription: RunDescription): readonly SavedText[] {
  const records = progressStoreOf(runDescription).load();
  const opened = openedLessonOf(runDescription);
  const lesson = customLessonOf(runDescription);
  const progress = loadLessonProgress(runDescription);
  const inFields = opened.steps.map(({ points }, step) =>
    points === undefined ? '' : (progress.wrote?.[step] ?? ''),
  );
  return [
    ...(lesson === undefined
      ? listTextsOfEarlierVersions(records, opened)
      : findEditions(records, runDescription, lesson).flatMap((one) =>
          textsOfEdition(one, lesson),
        )),
    ...listTextsWithoutQuestions(records, opened),
  ]
    .filter(({ isStillAsked, restarts }) => !isStillAsked || restarts >= restartsOf(progress))
    .filter(({ text }) => !inFields.some((one) => one.includes(text)))
    .filter(({ text }, i, all) => all.findIndex((one) => one.text === text) === i);
}

function textsOfEdition(
  { edition, progress }: EditionProgress,
  lesson: Lesson,
): readonly SavedText[] {
  const stillAsked = pairSteps(editionOf(lesson), edition);
  return listSavedTexts(progress, (step) => ({
    question: edition.steps[step]?.text.trim() ?? null,
    isStillAsked: stillAsked.includes(step),
  }));
}
