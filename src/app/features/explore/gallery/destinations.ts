export { openSearchDestination } from './open-search-destination.js';
export { SearchResults } from './search-results.js';
export { ImplementerGuideDownloads, TraceRecorderDownloads } from './trace-recorder-downloads.js';
