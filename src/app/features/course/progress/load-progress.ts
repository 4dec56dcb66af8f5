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
import { lessonVersionKey } from '../../../../teaching/scenarios/lesson-versions.js';
import {
  stepsOfLesson,
  type Lesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from './built-in-lesson.js';
import { carryOverProgress, type EditionProgress } from './carry-over-progress.js';
import { lessonIdOf, questionsOf } from './lesson-id.js';
import { pairSteps, type Edition } from './matching-steps.js';
import { loadProgressRecords } from './record-storage.js';
import { isSameWording } from './same-wording.js';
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

/** False if a lesson is known by its title, or was before the editor corrected it. Other lessons can have that title. */
const hasOwnId = ({ name, corrects }: Lesson): boolean => name !== null && corrects === undefined;

/** Lists the progress in every edition of a teacher's lesson that the learner has opened. */
function findEditions(
  records: ProgressRecords,
  id: string,
  lesson: Lesson,
): readonly EditionProgress[] {
  return Object.entries(records).flatMap(([key, record]) => {
    const end = key.lastIndexOf('#');
    const [otherId, code] = [key.slice(0, end), key.slice(end + 1)];
    // A title can have a typo too.
    const isEdition = otherId === id || (!hasOwnId(lesson) && isSameWording(otherId, id));
    const progress = isEdition ? readProgressRecord(record) : undefined;
    if (progress?.steps === undefined) return [];
    const edition = { code, corrects: progress.corrects, steps: progress.steps };
    return { edition, progress, isOwn: otherId === id && code === editionCodeOf(lesson) };
  });
}

/** Returns the progress in a lesson, with the answers that the learner gave to its questions in any version or edition. */
export function loadLessonProgress(runDescription: RunDescription): StoredProgress {
  const records = loadProgressRecords();
  const opened = openedLessonOf(runDescription);
  const lesson = customLessonOf(runDescription);
  if (lesson === undefined) return readBuiltInProgress(records, opened);
  const editions = findEditions(records, opened.id, lesson);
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
    : listEarlierAttempts(loadProgressRecords(), openedLessonOf(runDescription));

export const findEarlierIntroduction = (): EarlierIntroduction | null =>
  readEarlierIntroduction(loadProgressRecords());

/**
 * Lists what the learner typed in any version of a lesson, unless one of the lesson's text fields contains it now.
 * Starting over clears only the answers to questions that the lesson still asks.
 */
export function listEarlierTexts(runDescription: RunDescription): readonly SavedText[] {
  const records = loadProgressRecords();
  const opened = openedLessonOf(runDescription);
  const lesson = customLessonOf(runDescription);
  const progress = loadLessonProgress(runDescription);
  const inFields = opened.steps.map(({ points }, step) =>
    points === undefined ? '' : (progress.wrote?.[step] ?? ''),
  );
  return [
    ...(lesson === undefined
      ? listTextsOfEarlierVersions(records, opened)
      : findEditions(records, opened.id, lesson).flatMap((one) => textsOfEdition(one, lesson))),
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
