import { COURSE_EXAM_LOADERS, LESSON_LOADERS } from './lesson-loaders.js';

export const isBuiltInLesson = (name: string): boolean =>
  Object.hasOwn(LESSON_LOADERS, name) || Object.hasOwn(COURSE_EXAM_LOADERS, name);

/**
 * Identifies a lesson's steps and questions. A built-in lesson gets a new version only when it is rewritten. A teacher's
 * lesson keeps its key, because students keep their progress when it is corrected.
 */
export const lessonVersionKey = (name: string, version: string | undefined): string =>
  version !== undefined && isBuiltInLesson(name) ? `${name}@${version}` : name;

/** Lessons that were split off, with the key of the version that contained them. */
const SPLIT_FROM = new Map([
  ['leases', 'still-true'],
  ['joint-consensus', 'fourth-server'],
]);

/** True if `key` belongs to a version of this built-in lesson, or to the lesson from which it was split off. */
export const coversLesson = (key: string, name: string): boolean =>
  isBuiltInLesson(name) && (key.split('@')[0] === name || key === SPLIT_FROM.get(name));
