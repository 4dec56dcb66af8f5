import { lazyComponent } from '../../ui/lazy-component.js';

const loadFeed = () => import('./index.js');

export const EventFeed = lazyComponent(async () => (await loadFeed()).EventFeed);
export const RecentEventsList = lazyComponent(
  async () => (await loadFeed()).RecentEventsList,
  null,
);
export const VotesByTerm = lazyComponent(async () => (await loadFeed()).VoteTable);
