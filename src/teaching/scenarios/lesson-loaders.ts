import type { LessonName } from './lesson-names.js';

/** Each lesson's file is loaded when someone starts the lesson. */
export const LESSON_LOADERS = {
  '30-minutes': () => import('./lessons/30-minutes.json'),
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
  'came-back': () => import('./lessons/came-back.json'),
  'still-true': () => import('./lessons/still-true.json'),
  leases: () => import('./lessons/leases.json'),
  'handing-over': () => import('./lessons/handing-over.json'),
  'log-grows': () => import('./lessons/log-grows.json'),
  'only-once': () => import('./lessons/only-once.json'),
  'fourth-server': () => import('./lessons/fourth-server.json'),
  'joint-consensus': () => import('./lessons/joint-consensus.json'),
} as const satisfies Record<LessonName, unknown>;

/** The test for before and after the course, in two forms. */
export const COURSE_EXAM_LOADERS = {
  'test-a': () => import('./tests/test-a.json'),
  'test-b': () => import('./tests/test-b.json'),
} as const;

/** Questions about topics beyond the course. */
export const QUESTION_SET_LOADERS = {
  'edit-figure-2': () => import('./questions/edit-figure-2.json'),
} as const;
