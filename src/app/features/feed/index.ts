export { VoteTable } from '../../diagrams/log/vote-table.js';
export { EventFeed } from './event-feed.js';
export { RecentEventsList } from './recent-events.js';
