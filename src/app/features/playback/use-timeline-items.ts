import { useMemo } from 'react';
import type { StoryEventKind } from '../../../teaching/story/story-items.js';
import type { TimelineItem } from '../../diagrams/timeline/mark-placement.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { goToStoryItem, useMainEvents, useScenarioStops } from '../../ui/use-story-items.js';
import { loadCauses } from '../causes/lazy.js';
import { eventMarkLabel, stopMarkLabel } from './timeline-mark-labels.js';

const MARK_KINDS: Readonly<Record<StoryEventKind, TimelineItem['kind']>> = {
  crash: 'fault',
  elected: 'major',
  restart: 'major',
  cut: 'fault',
  heal: 'major',
  commit: 'medium',
  snapshot: 'medium',
  request: 'minor',
  election: 'minor',
  other: 'minor',
};

/** The Story's items as marks: a scenario's stops or, if there are none, the main events. */
export function useTimelineItems(): readonly TimelineItem[] {
  const { raftarium } = useApp();
  const words = useWords().playback.marks;
  const language = useAppState((state) => state.preferences.language);
  const stops = useScenarioStops();
  const events = useMainEvents();
  return useMemo(() => {
    if (stops.length > 0) {
      return stops.map((stop) => ({
        at: stop.at,
        kind: 'stop',
        label: stopMarkLabel(stop, words, language),
        stop,
        onPress: () => goToStoryItem(raftarium, stop),
      }));
    }
    return events.map((event) => ({
      at: event.at,
      kind: MARK_KINDS[event.kind],
      label: eventMarkLabel(event, words),
      onPress() {
        goToStoryItem(raftarium, event);
        void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, event.event));
      },
    }));
  }, [events, language, raftarium, stops, words]);
}
