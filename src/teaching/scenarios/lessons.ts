/** The lessons of the course, in order. Each file is loaded when someone starts the lesson. */
const course = {
  'one-two': () => import('./lessons/one-two.json'),
  majority: () => import('./lessons/majority.json'),
  leader: () => import('./lessons/leader.json'),
  write: () => import('./lessons/write.json'),
  'leader-dies': () => import('./lessons/leader-dies.json'),
  'two-leaders': () => import('./lessons/two-leaders.json'),
  'five-logs': () => import('./lessons/five-logs.json'),
  disk: () => import('./lessons/disk.json'),
  'own-term': () => import('./lessons/own-term.json'),
} as const;

/** The course, followed by optional lessons about what real systems add to Figure 2. */
export const lessons = {
  ...course,
  'came-back': () => import('./lessons/came-back.json'),
  'still-true': () => import('./lessons/still-true.json'),
  'handing-over': () => import('./lessons/handing-over.json'),
  'log-grows': () => import('./lessons/log-grows.json'),
  'only-once': () => import('./lessons/only-once.json'),
  'fourth-server': () => import('./lessons/fourth-server.json'),
} as const;

/** The test for before and after the course, in two forms. */
export const tests = {
  'test-a': () => import('./tests/test-a.json'),
  'test-b': () => import('./tests/test-b.json'),
} as const;

/** Questions about topics beyond the course. */
export const questions = {
  'edit-figure-2': () => import('./questions/edit-figure-2.json'),
} as const;

export type LessonName = keyof typeof lessons;

export const lessonNames = Object.keys(lessons) as LessonName[];

/** The lessons that are not optional. The test covers only these. */
export const courseNames = Object.keys(course) as LessonName[];
