import { isItemReached, type StoryItem } from '../../../teaching/story/story-items.js';
import { useAppState } from '../../ui/app-context.js';

/** The number of items up to the last one that the playhead has reached. */
export function useReachedItemCount(items: readonly StoryItem[]): number {
  return useAppState(
    ({ moment }) => items.findLastIndex((item) => isItemReached(item, moment.world)) + 1,
  );
}
