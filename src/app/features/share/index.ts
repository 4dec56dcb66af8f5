export { openInitialRun } from './open-url.js';
export { SenderNoteHeadline } from './sender-note-headline.js';
export { syncRunWithBrowser } from './run-url-and-storage-sync.js';
export { ShareForm } from './share-form.js';
export { LoadProblemsBanner, LoadProgressBanner, LoadWarningsBanner } from './load-banners.js';
