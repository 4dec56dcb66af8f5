export { openInitialRun } from './open-address.js';
export { SenderNoteHeadline } from './remark.js';
export { syncRunWithBrowser } from './restore.js';
