import type { ClassItem } from '../../../../formats/class-document.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { readBuiltInFile } from '../../../../teaching/scenarios/scenario-document.js';
import {
  LESSON_LOADERS,
  COURSE_EXAM_LOADERS,
} from '../../../../teaching/scenarios/lesson-loaders.js';
import {
  CORE_LESSON_NAMES,
  INTRODUCTION_NAME,
  LESSON_AFTER_INTRODUCTION,
  NUMBERED_LESSON_NAMES,
} from '../../../../teaching/scenarios/lesson-names.js';
import { versionKeyCoversLesson } from '../../../../teaching/scenarios/lesson-versions.js';
import { builtInLessonOf } from './built-in-lesson.js';
import { readIntroductionStatus } from './introduction-status.js';
import { lessonIdOf } from './lesson-id.js';
import { loadLessonPlace } from './load-progress.js';
import { storeOfStudent } from './progress-stores.js';

/** Loads a built-in lesson. */
export async function loadLessonFile(
  load: () => Promise<{ readonly default: unknown }>,
): Promise<RunDescription> {
  return readBuiltInFile((await load()).default).runDescription as RunDescription;
}

let coursePromise: Promise<readonly RunDescription[]> | null = null;

/** The numbered lessons in order, fetched once, because suspended components need the same promise each time. */
export function loadCourseLessons(): Promise<readonly RunDescription[]> {
  return (coursePromise ??= Promise.all(
    NUMBERED_LESSON_NAMES.map((name) => loadLessonFile(LESSON_LOADERS[name])),
  ));
}

let builtInPromise: Promise<readonly [RunDescription, ...RunDescription[]]> | null = null;

/** The introduction and then the numbered lessons, as in `LESSON_NAMES`, fetched once. */
export function loadBuiltInLessons(): NonNullable<typeof builtInPromise> {
  return (builtInPromise ??= Promise.all([
    loadLessonFile(LESSON_LOADERS[INTRODUCTION_NAME]),
    loadCourseLessons(),
  ]).then(([introduction, course]) => [introduction, ...course] as const));
}

let testsPromise: Promise<readonly RunDescription[]> | null = null;

/** Both tests, fetched once. */
export function loadCourseTests(): Promise<readonly RunDescription[]> {
  return (testsPromise ??= Promise.all(Object.values(COURSE_EXAM_LOADERS).map(loadLessonFile)));
}

/** True if the learner has finished a lesson, even if it was started over since. */
export const isLessonFinished = (runDescription: RunDescription): boolean =>
  loadLessonPlace(runDescription).done;

/** True for a lesson outside the core course, which the tests do not ask about. */
export const isOptionalLesson = (runDescription: RunDescription): boolean =>
  !CORE_LESSON_NAMES.some((name) => name === lessonIdOf(runDescription));

const hasFinishedIntroduction = (): boolean =>
  readIntroductionStatus(storeOfStudent(INTRODUCTION_NAME).load()) === 'finished';

const LESSONS_IN_INTRODUCTION: readonly string[] = CORE_LESSON_NAMES.slice(
  0,
  CORE_LESSON_NAMES.indexOf(LESSON_AFTER_INTRODUCTION),
);

/** True if the learner has finished the introduction, and it covers most of this lesson. */
export const isRevision = (runDescription: RunDescription): boolean =>
  LESSONS_IN_INTRODUCTION.includes(lessonIdOf(runDescription)) && hasFinishedIntroduction();

const isRequired = (runDescription: RunDescription): boolean =>
  !isOptionalLesson(runDescription) && !isRevision(runDescription);

/** True if the learner has finished the introduction, and this is one of the lessons that complete the course. */
export const continuesIntroduction = (runDescription: RunDescription): boolean =>
  isRequired(runDescription) && hasFinishedIntroduction();

const isLessonBegun = (runDescription: RunDescription): boolean =>
  isLessonFinished(runDescription) || loadLessonPlace(runDescription).step > 0;

/** The first lesson that the learner still has to finish; undefined if there is none. */
const firstUnfinishedLesson = (course: readonly RunDescription[]): RunDescription | undefined =>
  course.find((runDescription) => isRequired(runDescription) && !isLessonFinished(runDescription));

/**
 * Decides which lesson comes next: the one that follows `after` or, outside a lesson, the first that the learner still
 * needs. A newcomer gets none, and is offered only the introduction.
 */
export function findNextLesson(
  course: readonly RunDescription[],
  after?: RunDescription,
): RunDescription | undefined {
  if (after === undefined) {
    const isInCourse = hasFinishedIntroduction() || course.slice(0, 1).some(isLessonBegun);
    return isInCourse ? firstUnfinishedLesson(course) : undefined;
  }
  return builtInLessonOf(after) === INTRODUCTION_NAME
    ? course.find((one) => lessonIdOf(one) === LESSON_AFTER_INTRODUCTION)
    : adjacentLesson(course, after, 1);
}

/** The test to take after all lessons are finished. */
export function findEndOfCourseTest(
  course: readonly RunDescription[],
  courseTests: readonly RunDescription[],
): RunDescription | undefined {
  return firstUnfinishedLesson(course) === undefined ? findOpenTest(courseTests) : undefined;
}

/** True for the last lesson of the course, which leads on to a test. */
export const endsCourse = (runDescription: RunDescription): boolean =>
  builtInLessonOf(runDescription) === CORE_LESSON_NAMES.at(-1);

/** The first test that the learner has not taken; undefined if there is none. */
export const findOpenTest = (courseTests: readonly RunDescription[]): RunDescription | undefined =>
  courseTests.find((test) => !isLessonFinished(test));

/** The next or previous lesson, in the course or among the optional ones; undefined if there is none. */
export function adjacentLesson(
  course: readonly RunDescription[],
  runDescription: RunDescription,
  direction: 1 | -1,
): RunDescription | undefined {
  const sameGroup = course.filter(
    (one) => isOptionalLesson(one) === isOptionalLesson(runDescription),
  );
  const index = sameGroup.findIndex((one) => lessonIdOf(one) === builtInLessonOf(runDescription));
  return index < 0 ? undefined : sameGroup[index + direction];
}

/**
 * Some lessons were split in two, and older lectures list only the first half. Given a first half, this returns the
 * second half, unless the class's `items` already include it.
 */
export function omittedSplitLessonHalf(
  course: readonly RunDescription[],
  runDescription: RunDescription,
  items: readonly ClassItem[],
): RunDescription | undefined {
  const next = adjacentLesson(course, runDescription, 1);
  if (
    next === undefined ||
    items.some((item) => 'lesson' in item && item.lesson === lessonIdOf(next))
  )
    return undefined;
  return versionKeyCoversLesson(lessonIdOf(runDescription), lessonIdOf(next)) ? next : undefined;
}
