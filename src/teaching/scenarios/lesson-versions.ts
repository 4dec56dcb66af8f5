import { COURSE_EXAM_LOADERS, LESSON_LOADERS } from './lesson-loaders.js';

export const isBuiltInLesson = (name: string): boolean =>
  Object.hasOwn(LESSON_LOADERS, name) || Object.hasOwn(COURSE_EXAM_LOADERS, name);

/**
 * Returns the key that identifies a version of a lesson. For a built-in lesson, the key includes the version, which
 * changes only when a question changes its meaning. For a teacher's lesson, the key is just the name, so that students keep
 * their progress after a correction.
 */
export const lessonVersionKey = (name: string, version: string | undefined): string =>
  version !== undefined && isBuiltInLesson(name) ? `${name}@${version}` : name;

/** Maps each lesson that was split out of an older lesson to the version key of that older lesson. */
const SPLIT_FROM = new Map([
  ['leases', 'still-true'],
  ['joint-consensus', 'fourth-server'],
]);

/** True if `key` belongs to a version of this built-in lesson, or to the lesson from which it was split off. */
export const versionKeyCoversLesson = (key: string, name: string): boolean =>
  isBuiltInLesson(name) && (key.split('@')[0] === name || key === SPLIT_FROM.get(name));
