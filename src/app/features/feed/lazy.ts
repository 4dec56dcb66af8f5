import { lazyComponent } from '../../ui/lazy-component.js';

const loadFeed = () => import('./index.js');

export const StoryList = lazyComponent(async () => (await loadFeed()).StoryList);
export const StoryFilterMenu = lazyComponent(async () => (await loadFeed()).StoryFilterMenu, null);
export const CurrentStoryItem = lazyComponent(
  async () => (await loadFeed()).CurrentStoryItem,
  null,
);
export const VotesByTerm = lazyComponent(async () => (await loadFeed()).VoteTable);
