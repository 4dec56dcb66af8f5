export { LessonPage } from './lesson-page.js';
export { SubmitChallengeForm, SubmitResultForm } from '../submit-result/submit-result.js';
export { resumeLessonOnDetour } from './lesson-runner.js';
export { findCustomLessonProblems } from './open-lesson.js';
export { resumeLesson, openLessonByName } from './resume-lesson.js';
export { WarnIfLessonHasProblems } from './lesson-problems-gate.js';
export { loadCourseLessons } from '../progress/syllabus.js';
