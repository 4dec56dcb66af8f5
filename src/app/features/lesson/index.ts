export { LessonCard } from './card.js';
export { SubmitChallengeForm } from './hand-in.js';
export { LessonListSheet } from './list.js';
export { resumeLessonOnDetour } from './lesson-runner.js';
export { LessonEditorSheet } from './maker.js';
export {
  findCustomLessonProblems,
  resumeLesson,
  continueCourse,
  openLessonByName,
} from './open.js';
export { WarnIfLessonHasProblems } from './unless-faulty.js';
