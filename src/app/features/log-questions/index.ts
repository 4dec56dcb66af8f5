export { LogQuestionSheet } from './log-question-sheet.js';
export { openLogSheetForRun, openLogSheetFromHash } from './open-log-sheet.js';
