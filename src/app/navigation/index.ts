export { LoadProblemsBanner, LoadProgressBanner, LoadWarningsBanner } from './load-banners.js';
export { openInitialRun, openRunFromUrl } from './open-url.js';
export { syncRunWithBrowser } from './run-url-and-storage-sync.js';
