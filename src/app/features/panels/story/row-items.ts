import type { StoryItem } from '../../../../teaching/scenarios/story-items.js';
import type { StoryOutcome } from '../../../../teaching/story/outcome-rows.js';
import type { ClientRow } from '../../../../teaching/story/client-rows.js';
import { isItemReached } from '../../../store/playback/scenario-stops.js';
import { useAppState } from '../../../ui/app-context.js';
import type { SummaryRow } from './summary-rows.js';
import type { AppState } from '../../../store/state/app-state.js';
import { isAnnounced } from '../../../../teaching/story/outcome-rows.js';
import { goToStoryItem } from '../../../ui/use-story-items.js';
import type { Raftarium } from '../../../store/store.js';

export type RowItem = StoryItem | StoryOutcome | SummaryRow | ClientRow;

export const isOutcome = (item: RowItem): item is StoryOutcome =>
  !['stop', 'summary', 'clients'].includes(item.kind) && !('fact' in item);

export function goToRow(raftarium: Raftarium, item: RowItem): void {
  if (item.kind === 'summary' || item.kind === 'clients') raftarium.seekStep(item.event);
  else if (isOutcome(item)) raftarium.seekOutcome(item);
  else goToStoryItem(raftarium, item);
}

function isRowReached(item: RowItem, state: AppState): boolean {
  if (item.kind === 'summary' || item.kind === 'clients')
    return item.event <= state.moment.world.events;
  return isOutcome(item) ? isAnnounced(item, state.moment) : isItemReached(item, state);
}

/**
 * Returns how many Story items the playhead has reached, counting from the first item through the last reached item.
 */
export function useReachedItemCount(items: readonly RowItem[]): number {
  return useAppState((state) => items.findLastIndex((item) => isRowReached(item, state)) + 1);
}
