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
  // Predictions and lessons are modes, not tools that can be put away. Predictions give way to a lesson, though.
  const held = (tool?.name === 'predict' && !tool.over) || tool?.name === 'lesson' ? null : tool;
  const isFree = [selection, held, explained, lens].every((one) => one === null);
  // The tool that made a cut must be put away without undoing the cut.
  if (isAside(state) && (isFree || (isPrepared(state) && held?.name !== 'cut'))) {
    raftarium.endDetour();
    return;
  }
  raftarium.select(null);
  if (held !== null) raftarium.hold(null);
  raftarium.explain(null);
  raftarium.lookThrough(null);
  // In a prepared run, details cover the lesson or the log only while someone looks at them.
  const { tab, beneath } = raftarium.store.getState();
  if (isPrepared(state) && tab !== beneath) raftarium.turnTo(beneath);
}
