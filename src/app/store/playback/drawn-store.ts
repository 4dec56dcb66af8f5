/*
 * While a step is animated, the store still has the moment from which the step began, so that headlines, panels and
 * programs see only whole steps. The diagrams read the store of this file instead, in which each message takes effect
 * as it arrives.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { AppState } from '../state/app-state.js';
import { differOnlyInAnimatedParts } from './redraw-throttle.js';

type Frame = Pick<AppState, 'moment' | 'branch'>;

export interface DrawnStore extends Omit<StoreApi<AppState>, 'setState'> {
  /** Tells the diagrams that a step's animation has reached another moment. */
  readonly refresh: () => void;
}

/** The marks of the earlier step are removed at the first change, because they describe the servers as they were. */
function drawnStateOf(state: AppState, drawnFrame: () => Frame): AppState {
  if (!state.isAnimatingStep) return state;
  const frame = drawnFrame();
  const hasChanged =
    frame.moment.world.events > state.moment.world.events &&
    !differOnlyInAnimatedParts(state.moment, frame.moment);
  return hasChanged ? { ...state, ...frame, highlight: null, struckOutEntries: [] } : state;
}

/** Returns a view of `store` that follows the drawn frames. */
export function createDrawnStore(store: StoreApi<AppState>, drawnFrame: () => Frame): DrawnStore {
  const drawn = createStore<AppState>()(store.getState);
  const refresh = (): void => drawn.setState(drawnStateOf(store.getState(), drawnFrame), true);
  store.subscribe(refresh);
  return { ...drawn, refresh };
}
