import { isItemReached, type StoryItem } from '../../../teaching/story/story-items.js';
import { storyTime } from '../../store/playback/scenario-stops.js';
import { useAppState } from '../../ui/app-context.js';

/** The number of items up to the last one that the playhead has reached. */
export function useReachedItemCount(items: readonly StoryItem[]): number {
  return useAppState((state) => {
    const position = { events: state.moment.world.events, time: storyTime(state) };
    return items.findLastIndex((item) => isItemReached(item, position)) + 1;
  });
}
