import { useRef } from 'react';
import { mainEventsOf, NO_MAIN_EVENTS } from '../../teaching/story/main-events.js';
import {
  storyPausePoints,
  type StoryEvent,
  type StoryItem,
  type StoryPausePoint,
} from '../../teaching/story/story-items.js';
import type { AppState } from '../store/app-state.js';
import type { Raftarium } from '../store/store.js';
import { activeBookmarks } from '../store/view-actions.js';
import { useAppState } from './app-context.js';

/** Predict and lessons must not reveal what comes next. */
export const hidesFutureStoryItems = ({ tool, subject }: AppState): boolean =>
  tool?.name === 'predict' || subject?.lesson !== undefined;

/** The main events of the branch, oldest first, including those after the playhead. */
export function useMainEvents(): readonly StoryEvent[] {
  const known = useRef(NO_MAIN_EVENTS);
  return useAppState((state) => {
    const { feed } = hidesFutureStoryItems(state) ? state.moment : state.branch.tip;
    known.current = mainEventsOf(feed, known.current);
    return known.current.items;
  });
}

/** The scenario's stops, including the coming ones. Empty in free play. */
export function useScenarioStops(): readonly StoryPausePoint[] {
  return useAppState(
    visibleStops,
    (before, next) =>
      before.length === next.length &&
      before.every(({ at, name }, i) => at === next[i]?.at && name === next[i].name),
  );
}

function visibleStops(state: AppState): readonly StoryPausePoint[] {
  const { subject, branch, moment, liveSource } = state;
  if (subject === null || liveSource !== null) return [];
  // In a file of the user's own, the commands are the user's actions, so they do not end its bookmarks.
  const stops = storyPausePoints(
    subject.name === null ? Object.entries(subject.marks ?? {}) : activeBookmarks(subject, branch),
  );
  return hidesFutureStoryItems(state) ? stops.filter(({ at }) => at <= moment.world.time) : stops;
}

/** Pauses at an item. If the run has not reached a stop yet, it runs on to it. */
export function goToStoryItem(raftarium: Raftarium, item: StoryItem): void {
  if (item.kind !== 'stop') raftarium.seekEvent(item.event);
  else if (item.at > raftarium.playhead().time) raftarium.advanceTowards(item.at);
  else raftarium.seekTime(item.at);
}
