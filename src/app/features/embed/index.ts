export { servePostMessageApi } from './post-message-api.js';
export { OpenFullPageLink } from './whole-page.js';
