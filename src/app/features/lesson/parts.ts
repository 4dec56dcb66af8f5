export { LessonCard } from './card.js';
export { HandInRun } from './hand-in.js';
export { LessonsSheet } from './list.js';
