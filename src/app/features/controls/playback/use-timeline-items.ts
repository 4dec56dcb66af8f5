import { useCallback } from 'react';
import type { StoryItem } from '../../../../teaching/scenarios/story-items.js';
import type { TimelineItems } from '../../../diagrams/timeline/timeline.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import { goToStoryItem, useMainEvents, useScenarioStops } from '../../../ui/use-story-items.js';
import { loadCauses } from '../why/lazy.js';
import { eventMarkerLabel, stopMarkerLabel } from './timeline-marker-labels.js';

/** The Story's items for the timeline, with their labels and what pressing them does. */
export function useTimelineItems(): TimelineItems {
  const { raftarium } = useApp();
  const words = useWords().playback.markers;
  const language = useAppState((state) => state.preferences.language);
  const labelOf = useCallback(
    (item: StoryItem): string =>
      item.kind === 'stop' ? stopMarkerLabel(item, words, language) : eventMarkerLabel(item, words),
    [language, words],
  );
  function onPress(item: StoryItem): void {
    goToStoryItem(raftarium, item);
    if (item.kind !== 'stop')
      void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, item.event));
  }
  return { stops: useScenarioStops(), events: useMainEvents(), labelOf, onPress };
}
