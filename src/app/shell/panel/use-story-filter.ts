import { useState } from 'react';
import { effectiveStoryFilter, type StoryFilter } from '../../../teaching/story/story-filter.js';
import type { AppState } from '../../store/state/app-state.js';
import { useAppState, useNodeIds } from '../../ui/app-context.js';
import { useScenarioStops } from '../../ui/use-story-items.js';

interface StoryFilterState {
  readonly filter: StoryFilter;
  readonly isPicked: boolean;
  readonly pick: (filter: StoryFilter) => void;
}

/**
 * Returns the Story's filter and a function that sets it. The user's choice lasts until another scenario or lesson
 * opens.
 */
export function useStoryFilter(): StoryFilterState {
  const runDescription = useAppState((state) => state.runDescription);
  const [choice, setChoice] = useState<{
    filter: StoryFilter;
    runDescription: AppState['runDescription'];
  }>();
  const picked = choice?.runDescription === runDescription ? choice.filter : null;
  return {
    filter: effectiveStoryFilter(picked, useScenarioStops().length > 0, useNodeIds()),
    isPicked: picked !== null,
    pick: (filter) => setChoice({ filter, runDescription }),
  };
}
