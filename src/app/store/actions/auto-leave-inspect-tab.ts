import type { StoreApi } from 'zustand/vanilla';
import type { AppState } from '../state/app-state.js';

const hasSomethingToInspect = ({ selection, causalChain }: AppState): boolean =>
  selection !== null || causalChain !== null;

/** Switches back to the tab that the user chose once Inspect has neither a selection nor an event's causes to show. */
export function leaveInspectWhenDeselected(store: StoreApi<AppState>): void {
  store.subscribe((state, before) => {
    const isDeselected = hasSomethingToInspect(before) && !hasSomethingToInspect(state);
    if (isDeselected && state.tab !== state.baseTab) store.setState({ tab: state.baseTab });
  });
}
