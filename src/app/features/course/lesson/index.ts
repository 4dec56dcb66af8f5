export { LessonPage } from './lesson-page.js';
export { NextLessonOffer } from './next-lesson-offer.js';
export { resumeLessonOnDetour } from './lesson-runner.js';
export { findLessonFileNotes } from './open-lesson.js';
export { resumeLesson, openLessonByName } from './resume-lesson.js';
export { WarnIfLessonHasProblems } from './lesson-problems-gate.js';
export { loadBuiltInLessons } from '../progress/syllabus.js';
