import type { StoreApi } from 'zustand/vanilla';
import type { AppState } from '../state/app-state.js';

const hasSomethingToInspect = ({ selection, causalChain }: AppState): boolean =>
  selection !== null || causalChain !== null;

/** True if playback has just carried the selected message to the end of its exchange. */
const hasMessageEnded = (
  { selection, playing }: AppState,
  { selection: earlier }: AppState,
): boolean =>
  playing &&
  selection?.kind === 'message' &&
  selection.hasEnded &&
  earlier?.kind === 'message' &&
  !earlier.hasEnded;

/** Switches back to the tab that the user chose once Inspect has neither a selection nor an event's causes to show. */
export function leaveInspectWhenDeselected(store: StoreApi<AppState>): void {
  store.subscribe((state, before) => {
    const isDeselected = hasSomethingToInspect(before) && !hasSomethingToInspect(state);
    if (state.tab === state.baseTab) return;
    if (isDeselected) store.setState({ tab: state.baseTab });
    else if (hasMessageEnded(state, before)) store.setState({ selection: null });
  });
}
