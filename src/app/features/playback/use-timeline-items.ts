import { useMemo } from 'react';
import type { StoryEventKind } from '../../../core/history/fact-traits.js';
import type { TimelineItem } from '../../diagrams/timeline/mark-placement.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { goToStoryItem, useMainEvents, useScenarioStops } from '../../ui/use-story-items.js';
import { loadCauses } from '../causes/lazy.js';
import { eventMarkLabel, stopMarkLabel } from './timeline-mark-labels.js';

/** Each write is stored several times, which would crowd the timeline. */
const MARK_KINDS: Readonly<Record<StoryEventKind, TimelineItem['kind'] | null>> = {
  store: null,
  'catch-up': 'medium',
  crash: 'fault',
  elected: 'major',
  restart: 'major',
  cut: 'fault',
  heal: 'major',
  commit: 'medium',
  snapshot: 'medium',
  request: 'minor',
  election: 'minor',
  unreachable: 'fault',
  'step-down': 'minor',
  freeze: 'minor',
  resume: 'minor',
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
    return events.flatMap((event) => {
      const kind = MARK_KINDS[event.kind];
      if (kind === null) return [];
      const onPress = () => {
        goToStoryItem(raftarium, event);
        void loadCauses().then(({ explainEvent }) => explainEvent(raftarium, event.event));
      };
      return { at: event.at, kind, label: eventMarkLabel(event, words), onPress };
    });
  }, [events, language, raftarium, stops, words]);
}
