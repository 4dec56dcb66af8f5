/* Stores that are never on the screen. Pictures of other moments are made with them, so the user's page stays as it is. */
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { logViewOf, mainViewOf } from '../../../store/modes/authored-picture.js';
import type { AppState } from '../../../store/state/app-state.js';
import { createRaftarium, type Raftarium } from '../../../store/store.js';

/** Returns the fields with which another store draws a run as this page does. */
export const chosenPictureOf = (
  state: AppState,
): Pick<AppState, 'chosenView' | 'chosenEntries' | 'logView'> => ({
  chosenView: state.embedding === 'parts' ? mainViewOf(state) : state.chosenView,
  chosenEntries: state.chosenEntries,
  logView: state.embedding === 'parts' ? logViewOf(state) : state.logView,
});

/** Returns a new store with a copy of the page's run, paused at the same moment and with the same comparison. */
export function createScratchPage(page: Raftarium): Raftarium {
  const { run, branch, playhead, runDescription } = page.simulatedPosition();
  const scratch = createRaftarium(run.origin, page.store.getState().preferences);
  scratch.store.setState({ isScratch: true });
  scratch.openRun(run.copy(), branch, playhead, runDescription);
  const state = page.store.getState();
  scratch.store.setState({ ...chosenPictureOf(state), comparison: state.comparison });
  return scratch;
}

/** Moves to a stop, however far it is. */
export function showStop(scratch: Raftarium, stop: StoryStop): void {
  // One jump simulates a limited number of events, so a far stop takes several.
  let before: number;
  do {
    before = scratch.branch().tip.world.events;
    scratch.goToStop(stop);
  } while (!scratch.store.getState().isAtStop && scratch.branch().tip.world.events > before);
}

/** Moves a copy of a page to one of the page's stops, which may have been edited since the copy was made. */
export function showEditedStop(copy: Raftarium, page: Raftarium, stop: StoryStop): void {
  const { runDescription } = page.store.getState();
  if (runDescription !== null) copy.setRunDescription(runDescription);
  showStop(copy, stop);
}
