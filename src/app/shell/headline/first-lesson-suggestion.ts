import { suggestedAction } from '../../features/controls/actions/action-bar-actions.js';
import type { AppState } from '../../store/state/app-state.js';
import { currentEpisode } from '../../store/state/current-episode.js';

/** True once a newcomer has acted and seen the result, unless the page suggests another action first. */
export const suggestsFirstLesson = (state: AppState): boolean =>
  !state.showsGreeting &&
  state.branch.actions.length > 0 &&
  suggestedAction(state) === null &&
  currentEpisode(state).episode.phase !== 'open';
