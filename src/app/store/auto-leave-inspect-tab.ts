import type { StoreApi } from 'zustand/vanilla';
import type { AppState } from './app-state.js';

const hasSomethingToInspect = ({ selection, causalChain }: AppState): boolean =>
  selection !== null || causalChain !== null;

/** Brings back the user's own tab once nothing is selected or explained any more, for whatever reason. */
export function leaveInspectWhenDeselected(store: StoreApi<AppState>): void {
  store.subscribe((state, before) => {
    const isDeselected = hasSomethingToInspect(before) && !hasSomethingToInspect(state);
    if (isDeselected && state.tab !== state.baseTab) store.setState({ tab: state.baseTab });
  });
}
