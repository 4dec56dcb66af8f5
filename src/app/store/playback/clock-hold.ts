import type { AppState } from '../state/app-state.js';

/**
 * Returns whether playback is waiting while the user chooses from a menu or draws a partition. It never waits for
 * that with real servers.
 */
export const isClockHeld = ({ liveSource, openMenus, tool }: AppState): boolean =>
  liveSource === null && (openMenus.length > 0 || tool?.name === 'partition');
