export { Majorities } from './majorities.js';
export { Broken } from './broken.js';
export { EntryMark } from './entry-mark.js';
export { Lab } from './lab.js';
export { Verdict } from './verdict.js';
export { mend } from './rerun-without-bug.js';
