import type { StoryItem } from '../../../teaching/scenarios/story-items.js';
import { isItemReached } from '../../store/playback/scenario-stops.js';
import { useAppState } from '../../ui/app-context.js';

/**
 * Returns how many Story items the playhead has reached, counting from the first item through the last reached item.
 */
export function useReachedItemCount(items: readonly StoryItem[]): number {
  return useAppState((state) => items.findLastIndex((item) => isItemReached(item, state)) + 1);
}
