import type { StoryItem } from '../../../../teaching/scenarios/story-items.js';
import type { StoryOutcome } from '../../../../teaching/story/outcome-rows.js';
import { isItemReached } from '../../../store/playback/scenario-stops.js';
import { useAppState } from '../../../ui/app-context.js';

export type RowItem = StoryItem | StoryOutcome;

export const isOutcome = (item: RowItem): item is StoryOutcome =>
  item.kind !== 'stop' && !('fact' in item);

/**
 * Returns how many Story items the playhead has reached, counting from the first item through the last reached item.
 */
export function useReachedItemCount(items: readonly RowItem[]): number {
  return useAppState(
    (state) =>
      items.findLastIndex((item) =>
        isOutcome(item) ? item.event <= state.moment.world.events : isItemReached(item, state),
      ) + 1,
  );
}
