export { openInitialRun } from './open-url.js';
export { SenderNoteHeadline } from './sender-note.js';
export { syncRunWithBrowser } from './run-persistence.js';
export { ShareForm } from './share-form.js';
