export { servePostMessageApi } from './post-message-api.js';
export { OpenFullPageLink } from './full-page-link.js';
