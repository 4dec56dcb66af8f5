export { talkWith } from './post-message-api.js';
export { WholePage } from './whole-page.js';
