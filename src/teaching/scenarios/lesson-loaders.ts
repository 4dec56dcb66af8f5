/** The lessons of the course, in order. Each file is loaded when someone starts the lesson. */
const COURSE_LOADERS = {
  'one-two': () => import('./lessons/one-two.json'),
  majority: () => import('./lessons/majority.json'),
  leader: () => import('./lessons/leader.json'),
  write: () => import('./lessons/write.json'),
  'leader-dies': () => import('./lessons/leader-dies.json'),
  'two-leaders': () => import('./lessons/two-leaders.json'),
  'five-logs': () => import('./lessons/five-logs.json'),
  disk: () => import('./lessons/disk.json'),
  'own-term': () => import('./lessons/own-term.json'),
  'figure-2': () => import('./lessons/figure-2.json'),
} as const;

/** The course, followed by optional lessons about what real systems add to Figure 2. */
export const NUMBERED_LESSON_LOADERS = {
  ...COURSE_LOADERS,
  'came-back': () => import('./lessons/came-back.json'),
  'still-true': () => import('./lessons/still-true.json'),
  leases: () => import('./lessons/leases.json'),
  'handing-over': () => import('./lessons/handing-over.json'),
  'log-grows': () => import('./lessons/log-grows.json'),
  'only-once': () => import('./lessons/only-once.json'),
  'fourth-server': () => import('./lessons/fourth-server.json'),
  'joint-consensus': () => import('./lessons/joint-consensus.json'),
} as const;

/** The name of the lesson for newcomers. It stands before the course, and has no number. */
export const INTRODUCTION_NAME = '30-minutes';

/** The lesson that follows the introduction, which covers most of the lessons before this one. */
export const LESSON_AFTER_INTRODUCTION = 'five-logs';

export const LESSON_LOADERS = {
  [INTRODUCTION_NAME]: () => import('./lessons/30-minutes.json'),
  ...NUMBERED_LESSON_LOADERS,
} as const;

/** The test for before and after the course, in two forms. */
export const COURSE_EXAM_LOADERS = {
  'test-a': () => import('./tests/test-a.json'),
  'test-b': () => import('./tests/test-b.json'),
} as const;

/** Questions about topics beyond the course. */
export const QUESTION_SET_LOADERS = {
  'edit-figure-2': () => import('./questions/edit-figure-2.json'),
} as const;

export type LessonName = keyof typeof LESSON_LOADERS;

export const LESSON_NAMES = Object.keys(LESSON_LOADERS) as LessonName[];

/** Returns the number of a built-in lesson, from 1. Any other name, and the introduction, have none. */
export function lessonNumberOf(name: string | null | undefined): number | undefined {
  const index = Object.keys(NUMBERED_LESSON_LOADERS).findIndex((one) => one === name);
  return index < 0 ? undefined : index + 1;
}

/** The lessons that are not optional. The test covers only these. */
export const CORE_LESSON_NAMES = Object.keys(COURSE_LOADERS) as LessonName[];
