export { VoteTable } from '../../diagrams/log/vote-table.js';
export { CurrentStoryItem } from './current-story-item.js';
export { StoryFilterMenu } from './story-filter-menu.js';
export { StoryList } from './story-list.js';
