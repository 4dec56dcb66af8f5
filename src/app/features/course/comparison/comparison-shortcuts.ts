import type { Raftarium } from '../../../store/store.js';
import { shortcutKeyOf } from '../../../ui/shortcut-key.js';
import {
  playbackActionForKey,
  type PlaybackTarget,
} from '../../controls/playback/playback-keys.js';
import type { PairedRuns } from './paired-runs.js';
import { presentedClass } from '../../../store/modes/class-item.js';
import { isSameComparison } from '../../../store/modes/comparison-mode.js';

/** Keys that do not act on a run: Exit, Help, presenter mode and the black screen. */
const PAGE_KEYS = /^(Tab|Escape|[?pb.])$/i;

/** Keys that the plot of trials takes while it has the focus. A clicker's keys are not among them. */
const PLOT_KEYS = /^(Arrow.*|Home|End|Enter| )$/;

/** True while the presenter has blacked out the screen. The runs wait, and the next key only restores the screen. */
export const isScreenBlack = (): boolean => document.querySelector('dialog.black') !== null;

/**
 * Intercepts key presses during a comparison, so that they do not act on the user's own, hidden run. Returns a function
 * that removes the listeners.
 */
export function interceptComparisonKeys(
  runs: PairedRuns,
  raftarium: Raftarium,
  presenterWindow: Window | null,
): () => void {
  const isAtEdge = (direction: 1 | -1): boolean =>
    runs.clock.getState().time === (direction === 1 ? runs.to : runs.from);
  function step(direction: 1 | -1): void {
    const state = raftarium.store.getState();
    const activeClass = presentedClass(state);
    const leavesComparison =
      activeClass !== null && (isAtEdge(direction) || activeClass.slideAt(state) === 'end');
    if (!leavesComparison) runs.step(direction);
    else if (isSameComparison(activeClass.comparison, state.comparison))
      activeClass.stepToItem(direction);
    // Close the comparison when the user steps past its start or end, because a presentation remote has no key for
    // Exit.
    else raftarium.setComparison(null);
  }
  function stepByStop(direction: 1 | -1): void {
    const { runDescription, activeClass } = raftarium.store.getState();
    const returnsToScenario =
      direction === -1 && isAtEdge(direction) && runDescription !== null && activeClass === null;
    if (returnsToScenario) raftarium.setComparison(null);
    else step(direction);
  }
  const player: PlaybackTarget = { ...runs, step, stepByStop };
  function onKeyDown(event: KeyboardEvent): void {
    const { target } = event;
    const key = shortcutKeyOf(event);
    const isIn = (selector: string) => (target as Partial<Element>).closest?.(selector) != null;
    if (key === null || PAGE_KEYS.test(key) || event.defaultPrevented) return;
    // These keys skip an item of a class, which the page's own shortcuts do.
    if (event.shiftKey && key.startsWith('Page') && raftarium.store.getState().activeClass !== null)
      return;
    if (isScreenBlack() || isIn('dialog, [popover], .sheet')) return;
    if (isIn('.trial-plot') && PLOT_KEYS.test(key)) return;
    event.stopPropagation();
    if (key === ' ' && isIn('button')) return;
    const action = playbackActionForKey(player, key, raftarium.store.getState().presenting);
    if (action === null) return;
    event.preventDefault();
    action();
  }
  const listening = new AbortController();
  for (const view of [window, presenterWindow]) {
    view?.addEventListener('keydown', onKeyDown, { capture: true, signal: listening.signal });
  }
  return () => listening.abort();
}
