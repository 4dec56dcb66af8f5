import { isItemReached, type StoryItem } from '../../../teaching/story/story-items.js';
import { storyReachedUntilMs } from '../../store/playback/scenario-stops.js';
import { useAppState } from '../../ui/app-context.js';

/**
 * Returns how many Story items the playhead has reached, counting from the first item through the last reached item.
 */
export function useReachedItemCount(items: readonly StoryItem[]): number {
  return useAppState((state) => {
    const position = { events: state.moment.world.events, time: storyReachedUntilMs(state) };
    return items.findLastIndex((item) => isItemReached(item, position)) + 1;
  });
}
