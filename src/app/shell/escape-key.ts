import { isAside, isPrepared } from '../store/detour.js';
import type { Raftarium } from '../store/store.js';

/**
 * Escape: closes the dialog or sheet, or else returns from a detour, or else clears the selection and whatever else is
 * open. It never ends presenter mode, so one press too many does no harm in front of a class.
 */
export function leave(raftarium: Raftarium): void {
  const state = raftarium.store.getState();
  const { selection, tool, explained, lens, sheet } = state;
  if (sheet !== null || state.above !== null) {
    raftarium.openAbove(null);
    return;
  }
  // Predictions and lessons are modes that Escape does not end, except for a prediction that suspends a lesson.
  const held = (tool?.name === 'predict' && !tool.over) || tool?.name === 'lesson' ? null : tool;
  const isFree = [selection, held, explained, lens].every((one) => one === null);
  // Clearing the cut tool must not undo the cut.
  if (isAside(state) && (isFree || (isPrepared(state) && held?.name !== 'cut'))) {
    raftarium.endDetour();
    return;
  }
  raftarium.select(null);
  if (held !== null) raftarium.hold(null);
  raftarium.explain(null);
  raftarium.lookThrough(null);
  // In a scripted run, the lesson or the log comes back once the details are dismissed.
  const { tab, beneath } = raftarium.store.getState();
  if (isPrepared(state) && tab !== beneath) raftarium.turnTo(beneath);
}
