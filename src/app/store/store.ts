import { createStore } from 'zustand/vanilla';
import type { Branch, RunSource } from '../../core/history/run-source.js';
import { Run } from '../../core/history/run.js';
import type { Origin } from '../../core/simulation/world.js';
import { createCommandActions } from './actions/command-actions.js';
import { createBranchActions } from './actions/branch-actions.js';
import { createCauseActions } from './actions/cause-actions.js';
import { createDrafts } from './state/drafts.js';
import { createExitActions } from './actions/exit-actions.js';
import { createInitialState } from './state/initial-state.js';
import { createLogSheetActions } from './actions/log-sheet-actions.js';
import { PlayheadController } from './playback/playhead-controller.js';
import { createViewActions } from './actions/view-actions.js';
import type { Playhead } from './state/playhead.js';
import { createPlaybackActions } from './actions/playback-actions.js';
import { createProgramAccess } from './actions/program-access.js';
import type { Preferences } from './state/preferences.js';
import type { AppState } from './state/app-state.js';
import { createSeekActions } from './actions/seek-actions.js';
import { createStepActions } from './actions/step-actions.js';
import { createScenarioStopActions } from './actions/stop-actions.js';
import { leaveInspectWhenDeselected } from './actions/auto-leave-inspect-tab.js';
import { createWaitingTap } from './actions/waiting-tap.js';
import { createOpenRunActions } from './actions/open-run-actions.js';
import { createUndoActions } from './undo/undo-actions.js';
import type { ScenarioStopOptions } from './playback/stop-policy.js';
import { UndoRecorder } from './undo/undo-recorder.js';

export type Raftarium = ReturnType<typeof createRaftarium>;

/**
 * The state of the page, and all functions that change it. Panels read `store`. Everything that moves on each frame is
 * drawn at `visiblePlayhead()`, so that it shows the same moment as the panels.
 */
export function createRaftarium(
  origin: Origin,
  preferences: Preferences,
  stopOptions: ScenarioStopOptions = { lingersAtStops: true, pausesAtEnd: true },
) {
  const run = new Run(origin);
  const store = createStore<AppState>()(() => createInitialState(run, preferences));
  leaveInspectWhenDeselected(store);
  const controller = new PlayheadController(store, run, stopOptions);
  const recorder = new UndoRecorder(controller);
  const endTime = (): number =>
    Math.max(Math.floor(controller.playhead.time), controller.branch.tip.world.time);
  const viewActions = createViewActions(store, endTime);
  const branchActions = createBranchActions(controller, viewActions, recorder);
  const waitingTap = createWaitingTap();
  const playbackActions = createPlaybackActions(controller, viewActions, waitingTap);
  const stepActions = createStepActions(controller, viewActions, branchActions);
  const actions = {
    ...viewActions,
    ...branchActions,
    ...playbackActions,
    ...createSeekActions(controller, stepActions.seekStep),
    ...createCauseActions(controller),
    ...stepActions,
    ...createCommandActions(controller, recorder, playbackActions, stepActions.tryAnimateFrom),
    ...createOpenRunActions(controller, recorder, playbackActions.resumeForAction),
  };
  return {
    store,

    /** Like `store`, but it follows the arrivals in a step's animation. Only diagrams read it. */
    drawnStore: controller.drawnStore,

    drafts: createDrafts(() => store.getState().embedding !== 'none'),

    /** The playhead at this instant. It is a new object whenever it has moved. */
    playhead: (): Playhead => controller.playhead,

    /** The playhead at which frames are drawn. It can lag behind, to match the panels. */
    visiblePlayhead: (): Playhead => controller.visiblePlayhead,

    /** The page's own run with all its branches. */
    run: (): Run => controller.run,

    /** The visible run, or the real processes shown instead of it. */
    runSource: (): RunSource => controller.source,

    /** The current branch, including events that are not published yet. */
    branch: (): Branch => controller.latestBranch,

    /** The time in whole ms up to which the current branch has played. */
    endTime,

    waitingTap,

    forPrograms: createProgramAccess(controller, actions, waitingTap),

    ...actions,
    ...createUndoActions(controller, recorder),
    ...createLogSheetActions(store),
    ...createScenarioStopActions(controller, actions),
    ...createExitActions(store, actions),
  };
}
