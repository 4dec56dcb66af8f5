import { createStore } from 'zustand/vanilla';
import type { Branch, Chronicle } from '../../core/history/run-source.js';
import { Run } from '../../core/history/run.js';
import type { Origin } from '../../core/simulation/world.js';
import { acting } from './command-actions.js';
import { branching } from './branch-actions.js';
import { firstState } from './first-state.js';
import { Here } from './run-cursor.js';
import { looking } from './view-actions.js';
import type { Playhead } from './playback.js';
import { playing } from './playback-actions.js';
import type { Preferences } from './preferences.js';
import type { State } from './state.js';
import { travelling } from './seek-actions.js';
import { visiting } from './open-run-actions.js';

export type Raftarium = ReturnType<typeof createRaftarium>;

/**
 * The state of the page, and all functions that change it. Panels read `store`. Everything that moves on each frame is
 * drawn at `visiblePlayhead()`, so that it shows the same moment as the panels.
 */
export function createRaftarium(
  origin: Origin,
  preferences: Preferences,
  /** True if a scenario pauses at its bookmarks, so there is time to talk about them. */
  pausesAtLetters = true,
) {
  const run = new Run(origin);
  const store = createStore<State>()(() => firstState(run, preferences));
  const here = new Here(store, run);
  const view = looking(store);
  const branches = branching(here, view);
  return {
    store,

    /** The playhead at this instant. It is a new object whenever it has moved. */
    playhead: (): Playhead => here.playhead,

    /** The playhead for drawing a frame, which can wait for the panels. */
    visible: (): Playhead => here.visible,

    /** The page's own run with all its branches. */
    run: (): Run => here.run,

    /** The visible run, or the real processes shown instead of it. */
    chronicle: (): Chronicle => here.shown,

    /** The current branch, including events that are not published yet. */
    branch: (): Branch => here.whole,

    ...view,
    ...branches,
    ...playing(here, view, pausesAtLetters),
    ...travelling(here, view, branches),
    ...acting(here),
    ...visiting(here),
  };
}
