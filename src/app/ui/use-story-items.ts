import { mainEventsOf, type MainEvents } from '../../teaching/story/main-events.js';
import { STORY_LIMITS } from '../../teaching/story/merge-events.js';
import {
  toLetteredStops,
  type StoryEvent,
  type StoryItem,
  type StoryStop,
} from '../../teaching/scenarios/story-items.js';
import type { AppState } from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';
import { activeStops, isItemReached } from '../store/playback/scenario-stops.js';
import { useApp, useAppState } from './app-context.js';

/** Returns whether items after the playhead are hidden, because Predict and lessons must not reveal what comes next. */
export const hidesFutureStoryItems = ({ tool, runDescription }: AppState): boolean =>
  tool?.name === 'predict' || runDescription?.lesson !== undefined;

/** The safety violations that may be shown. Those after the playhead could give an answer away. */
export const revealedViolations = (state: AppState): AppState['moment']['safety']['violations'] =>
  (hidesFutureStoryItems(state) ? state.moment : state.branch.tip).safety.violations;

/** A cache for all panels of a page, so that opening one does not read the whole run again. */
const lastMainEvents = new WeakMap<Raftarium, MainEvents>();

/** The main events of the branch, oldest first, including those after the playhead. */
export function useMainEvents(): readonly StoryEvent[] {
  const { raftarium } = useApp();
  return useAppState((state) => {
    const { feed } = hidesFutureStoryItems(state) ? state.moment : state.branch.tip;
    const events = mainEventsOf(feed, lastMainEvents.get(raftarium), STORY_LIMITS);
    lastMainEvents.set(raftarium, events);
    return events.items;
  });
}

/** The scenario's stops, including the coming ones. Empty in free play. */
export function useScenarioStops(): readonly StoryStop[] {
  return useAppState(
    visibleStops,
    (before, next) =>
      before.length === next.length &&
      before.every(
        ({ at, events, name, event }, i) =>
          at === next[i]?.at &&
          events === next[i].events &&
          name === next[i].name &&
          event === next[i].event,
      ),
  );
}

function visibleStops(state: AppState): readonly StoryStop[] {
  const { runDescription, liveSource } = state;
  if (runDescription === null || liveSource !== null) return [];
  const stops =
    runDescription.outline === undefined
      ? toLetteredStops(runDescription.marks ?? {})
      : activeStops(state);
  return hidesFutureStoryItems(state) ? stops.filter((stop) => isItemReached(stop, state)) : stops;
}

/**
 * Pauses playback at the step or scenario stop for a row of the Story tab. If the simulation has not reached the stop yet, it
 * first advances that far.
 */
export function goToStoryItem(raftarium: Raftarium, item: StoryItem): void {
  if (item.kind === 'stop') raftarium.goToStop(item);
  else raftarium.seekStep(item.event);
}
