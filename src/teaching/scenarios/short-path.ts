import type { LessonName } from './lesson-loaders.js';

/** The name under which the short path opens, in the same addresses as a lesson. */
export const SHORT_PATH_NAME = '30-minutes';

/** The short path: the lessons whose beginnings it consists of, and the number of each one's last essential step. */
export const SHORT_PATH = [
  { lesson: 'majority', lastStep: 4 },
  { lesson: 'leader', lastStep: 7 },
  { lesson: 'write', lastStep: 6 },
  { lesson: 'leader-dies', lastStep: 7 },
  { lesson: 'two-leaders', lastStep: 7 },
  { lesson: 'five-logs', lastStep: 6 },
] as const satisfies readonly { readonly lesson: LessonName; readonly lastStep: number }[];

export type ShortPathLessonName = (typeof SHORT_PATH)[number]['lesson'];
