import type { RunState } from './app-state.js';
import { EMPTY_UNDO_HISTORY } from './undo-history.js';

export function createRunState(): RunState {
  return {
    runDescription: null,
    modeStack: [],
    describedMoment: null,
    earlierScenarios: [],
    areControlsRequested: false,
    isExperimentOpen: false,
    chosenEntries: null,
    selection: null,
    causalChain: null,
    viewpoint: null,
    tool: null,
    clientRequest: null,
    timeWindow: null,
    zoomedAt: Infinity,
    loadNotes: null,
    senderNote: null,
    sharedEnd: null,
    leaderAttempt: null,
    undoHistory: EMPTY_UNDO_HISTORY,
  };
}

/** Extracts the `RunState` fields from the page's state. */
export function pickRunState(state: RunState): RunState {
  const fresh = createRunState();
  const fields = Object.entries(state).filter(([name]) => name in fresh);
  return { ...fresh, ...Object.fromEntries(fields) };
}
