import { parseScenario, type RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import {
  CORE_LESSON_NAMES,
  LESSON_LOADERS,
  COURSE_EXAM_LOADERS,
} from '../../../teaching/scenarios/lesson-loaders.js';
import { coversLesson } from '../../../teaching/scenarios/lesson-versions.js';
import { lessonIdOf, loadLessonProgress } from './progress-storage.js';

export async function loadLessonFile(
  load: () => Promise<{ readonly default: unknown }>,
): Promise<RunSubject> {
  const parsed = parseScenario((await load()).default);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value.subject as RunSubject;
}

let coursePromise: Promise<readonly RunSubject[]> | null = null;

/** All lessons in order, fetched once, because suspended components need the same promise each time. */
export function loadCourseLessons(): Promise<readonly RunSubject[]> {
  return (coursePromise ??= Promise.all(Object.values(LESSON_LOADERS).map(loadLessonFile)));
}

let testsPromise: Promise<readonly RunSubject[]> | null = null;

/** Both tests, fetched once. */
export function loadCourseTests(): Promise<readonly RunSubject[]> {
  return (testsPromise ??= Promise.all(Object.values(COURSE_EXAM_LOADERS).map(loadLessonFile)));
}

/** True if the learner has finished a lesson, even if it was started over since. */
export const isLessonFinished = (subject: RunSubject): boolean => loadLessonProgress(subject).done;

/** True for a lesson outside the core course, which the tests do not ask about. */
export const isOptionalLesson = (subject: RunSubject): boolean =>
  !CORE_LESSON_NAMES.some((name) => name === lessonIdOf(subject));

/** The first unfinished lesson of the course; undefined if all are finished. */
export const firstUnfinishedLesson = (course: readonly RunSubject[]): RunSubject | undefined =>
  course.find((subject) => !isOptionalLesson(subject) && !isLessonFinished(subject));

/** The test to take after all lessons are finished. */
export function findDueTest(
  course: readonly RunSubject[],
  courseTests: readonly RunSubject[],
): RunSubject | undefined {
  return firstUnfinishedLesson(course) === undefined
    ? courseTests.find((test) => !isLessonFinished(test))
    : undefined;
}

/** The next or previous lesson, in the course or among the optional ones; undefined if there is none. */
export function adjacentLesson(
  course: readonly RunSubject[],
  subject: RunSubject,
  direction: 1 | -1,
): RunSubject | undefined {
  const sameGroup = course.filter((one) => isOptionalLesson(one) === isOptionalLesson(subject));
  const index = sameGroup.findIndex((one) => lessonIdOf(one) === lessonIdOf(subject));
  return index < 0 ? undefined : sameGroup[index + direction];
}

/**
 * Some lessons were split in two, and older lectures list only the first half. Given a first half, this returns the
 * second half, unless the lecture's `items` already include it.
 */
export function unplannedSecondPart(
  course: readonly RunSubject[],
  subject: RunSubject,
  items: readonly string[],
): RunSubject | undefined {
  const next = adjacentLesson(course, subject, 1);
  if (next === undefined || items.includes(`lesson/${lessonIdOf(next)}`)) return undefined;
  return coversLesson(lessonIdOf(subject), lessonIdOf(next)) ? next : undefined;
}
