export { pageThroughAnswers } from './answer-paging.js';
export { LogQuestionSheet } from './log-question-sheet.js';
export { openLogSheetForRun, openLogSheetFromHash } from './open-log-sheet.js';
export { AssignmentSheet } from './exercise-assignment-sheet.js';
export { ExerciseSheet } from './exercise-sheet.js';
