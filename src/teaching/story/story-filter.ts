import type { NodeId } from '../../core/raft/node.js';
import type { FeedFilter } from '../explain/feed-filter.js';

/** Selects the rows of the Story tab. `node` and `topic` apply when `scope` is `all`. */
export interface StoryFilter extends FeedFilter {
  readonly scope: 'stops' | 'main' | 'all';
}

export const filterOfScope = (scope: StoryFilter['scope']): StoryFilter => ({
  scope,
  node: null,
  topic: null,
});

/** Returns the user's filter, adjusted to what the run has. By default, a scenario shows its stops. */
export function effectiveStoryFilter(
  picked: StoryFilter | null,
  hasStops: boolean,
  nodes: readonly NodeId[],
): StoryFilter {
  if (picked === null || picked.scope === 'stops')
    return filterOfScope(hasStops ? 'stops' : 'main');
  return picked.node === null || nodes.includes(picked.node) ? picked : { ...picked, node: null };
}
