import type { AppState } from '../store/app-state.js';
import { currentPageMode } from '../store/modes/page-modes.js';
import { isEmbedded } from '../ui/is-embedded.js';

/** False in free play. A frame also keeps the scenario and the presenter mode that its author chose. */
export function canExitPageMode(state: AppState): boolean {
  const mode = currentPageMode(state);
  if (mode === 'subject' || mode === 'presenting') return !isEmbedded();
  return mode !== null;
}
