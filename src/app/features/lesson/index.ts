export { LessonCard } from './lesson-card.js';
export { SubmitChallengeForm } from './submit-result.js';
export { LessonListSheet } from './lesson-list.js';
export { resumeLessonOnDetour } from './lesson-runner.js';
export { LessonEditorSheet } from './lesson-editor.js';
export {
  findCustomLessonProblems,
  resumeLesson,
  continueCourse,
  openLessonByName,
} from './open-lesson.js';
export { WarnIfLessonHasProblems } from './lesson-problems-gate.js';
