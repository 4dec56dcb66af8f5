export { VotesByTerm } from '../../diagrams/log/votes.js';
export { Feed } from './feed.js';
export { Lately } from './lately.js';
