import type { AppState } from './app-state.js';
import { isOnDetour } from './detour.js';

/** Something that the page is in, and that Exit leaves. */
export type Mode = 'sheet' | 'tool' | 'viewpoint' | 'detour' | 'live' | 'subject' | 'presenting';

/** The innermost mode, or null in free play. */
export function currentMode(state: AppState): Mode | null {
  if (state.sheet !== null) return 'sheet';
  if (state.tool !== null && state.tool.name !== 'lesson') return 'tool';
  if (state.viewpoint !== null) return 'viewpoint';
  if (isOnDetour(state)) return 'detour';
  if (state.liveSource !== null) return 'live';
  if (state.presenting) return 'presenting';
  return state.subject === null ? null : 'subject';
}
