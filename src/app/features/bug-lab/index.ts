export { TwoLeadersVoterBrackets } from './majorities.js';
export { ViolationHeadline } from './broken.js';
export { ConflictingEntryMark } from './entry-mark.js';
export { BugLabDialog } from './lab.js';
export { ViolationPanel } from './verdict.js';
export { openRerunWithoutBug } from './rerun-without-bug.js';
