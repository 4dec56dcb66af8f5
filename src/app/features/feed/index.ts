export { VoteTable } from '../../diagrams/log/votes.js';
export { EventFeed } from './feed.js';
export { RecentEventsList } from './lately.js';
