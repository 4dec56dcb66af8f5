/* Stores that are never on the screen. Pictures of other moments are made with them, so the user's page stays as it is. */
import { compareRunPoints } from '../../../../core/history/run-point.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { createRaftarium, type Raftarium } from '../../../store/store.js';
import { pictureToSave } from '../../../store/modes/authored-picture.js';

/** Returns a new store with a copy of the page's run, paused at the same moment. */
export function createScratchPage(page: Raftarium): Raftarium {
  const { run, branch, playhead, runDescription } = page.simulatedPosition();
  const scratch = createRaftarium(run.origin, page.store.getState().preferences);
  scratch.store.setState({ isScratch: true });
  scratch.openRun(run.copy(), branch, playhead, runDescription);
  const state = page.store.getState();
  scratch.showPicture(
    pictureToSave(state).picture ?? (state.chosenView ? { view: 'cluster' } : {}),
  );
  return scratch;
}

/** Moves to a stop and shows its text, even if the description lacks the stop or has an older version of it. */
export function showStop(
  scratch: Raftarium,
  stop: StoryStop,
  description = scratch.store.getState().runDescription,
): void {
  if (description?.outline !== undefined) {
    const outline = { ...description.outline, stops: withStop(description.outline.stops, stop) };
    scratch.setRunDescription({ ...description, outline });
  }
  // One jump simulates a limited number of events, so a far stop takes several.
  let before: number;
  do {
    before = scratch.branch().tip.world.events;
    scratch.goToStop(stop);
  } while (!scratch.store.getState().isAtStop && scratch.branch().tip.world.events > before);
}

function withStop(stops: readonly StoryStop[], stop: StoryStop): readonly StoryStop[] {
  if (stops.includes(stop)) return stops;
  return [...stops.filter((other) => compareRunPoints(other, stop) !== 0), stop].toSorted(
    compareRunPoints,
  );
}
