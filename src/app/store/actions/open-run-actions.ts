import { Run } from '../../../core/history/run.js';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import type { Origin } from '../../../core/simulation/world.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import type { Playhead } from '../state/playhead.js';
import type {
  CounterexamplePlan,
  SuspendedRun,
  SheetToReopen,
  RunPosition,
  StackedMode,
} from '../state/app-state.js';
import {
  freePlayRunOf,
  captureRun,
  simulatedPosition,
  resumeRun,
} from '../playback/suspended-run.js';
import { detourStartOf, withDetourStart } from '../modes/detour.js';
import { findMode, runToReturnTo, withMode, withoutModes } from '../modes/mode-stack.js';
import type { LiveClusterSource } from '../state/live-cluster-source.js';
import { isPredicting } from '../modes/page-modes.js';
import { clusterSetupOf } from '../state/setup-of.js';
import { EMPTY_UNDO_HISTORY } from '../state/undo-history.js';
import type { UndoRecorder } from '../undo/undo-recorder.js';
import { isInClass, isClassItem, suspendedClassItem } from '../modes/class-item.js';

/** The view in which scenarios, lessons and counterexamples open, because their text refers to it. */
const PREPARED_VIEW = {
  chosenView: null,
  logView: 'logs',
  tab: 'story',
  baseTab: 'story',
} as const;

type RunPlace = Pick<RunPosition, 'run' | 'branch' | 'playhead'>;

function startOf(origin: Origin): RunPlace {
  const run = new Run(origin);
  return { run, branch: 0, playhead: { moment: run.at(0, 0), time: 0 } };
}

/**
 * Creates the actions that open another run or real nodes. The user's own run is either suspended until Exit, or
 * replaced until Undo.
 */
export function createOpenRunActions(
  controller: PlayheadController,
  recorder: UndoRecorder,
  resumeForAction: () => void,
) {
  const { getState: get, setState: set } = controller.store;

  function closeLiveSource(): void {
    get().liveSource?.close();
    set({ liveSource: null, followsLive: false });
  }

  /**
   * Disconnects from any real nodes, and keeps a recording or a changed run as `previousRun`. Unchanged scenarios and
   * counterexamples are not kept, because they can be reopened.
   */
  function leaveOpenRun(): void {
    const suspended = captureRun(controller);
    const { run, runDescription } = suspended.position;
    const hasUserActions = run.branches.some(({ actions }) => actions.length > 0);
    const isChanged = hasUserActions && runDescription?.lesson === undefined;
    if (runToReturnTo(suspended.state) !== null && (run.isRecorded || isChanged))
      set({ previousRun: suspended });
    closeLiveSource();
  }

  function resume(suspended: SuspendedRun): void {
    leaveOpenRun();
    set({ playing: false, isPanelExpanded: false });
    resumeRun(controller, suspended);
  }

  function show({ run, branch, playhead }: RunPlace, state: Partial<SuspendedRun['state']>): void {
    leaveOpenRun();
    recorder.watch(run);
    controller.run = run;
    controller.open(run, branch, playhead, state);
  }

  /**
   * Returns the mode stack for a run that suspends the user's own. Such runs replace each other instead of nesting, so
   * Exit returns to free play, or to the current item of a class.
   */
  function modesOverOwnRun(): readonly StackedMode[] {
    const open = captureRun(controller);
    const item = isClassItem(open.state) ? open : suspendedClassItem(open.state);
    return [{ mode: 'content', returnTo: item ?? freePlayRunOf(open) }];
  }

  /**
   * Replaces the open run, as one undoable action. `isOwn` says whether the new run becomes the user's free-play run.
   * By default, it does if the replaced run was the free-play run. During a class, it never does.
   */
  function replaceRun(place: RunPlace, isOwn = runToReturnTo(get()) === null): void {
    const { tool } = get();
    recorder.asOneAction('replace-run', () => {
      recorder.noteEdit();
      show(place, {
        modeStack: isOwn && !isInClass(get()) ? [] : modesOverOwnRun(),
        ...(isPredicting(tool) && { tool }),
      });
    });
  }

  /** Shows a notice and returns true if the page is attached to real nodes. */
  function refuseIfLive(): boolean {
    const { liveSource } = get();
    liveSource?.showUnsupportedNotice();
    return liveSource !== null;
  }

  return {
    simulatedPosition: (): RunPosition => simulatedPosition(controller),
    captureRun: (): SuspendedRun => captureRun(controller),
    replaceRun,

    /** Gives the user a new run of their own. */
    startNewRun(origin: Origin): void {
      if (refuseIfLive()) return;
      resumeForAction();
      recorder.asOneAction('new-cluster', () => {
        replaceRun(startOf(origin), true);
      });
    },

    /** Opens a run that shows the effect of changed rules. One counterexample takes the place of another. */
    showCounterexample(
      origin: Origin,
      plan: CounterexamplePlan = { subject: { kind: 'violation' } },
    ): void {
      if (refuseIfLive()) return;
      const returnTo =
        findMode(get().modeStack, 'counterexample')?.returnTo ?? captureRun(controller);
      show(startOf(origin), {
        ...PREPARED_VIEW,
        modeStack: [{ mode: 'counterexample', returnTo, ...plan }],
      });
    },

    /** Makes the open run a counterexample, if it has suspended another run. */
    markAsCounterexample(plan: CounterexamplePlan): void {
      const returnTo = runToReturnTo(get());
      if (returnTo === null) return;
      set({ modeStack: [{ mode: 'counterexample', returnTo, ...plan }] });
      controller.publish();
    },

    /** Opens a run, paused. It replaces the user's own run if `isOwn` is true, and otherwise suspends it. */
    openRun(
      run: Run,
      branch: number,
      playhead: Playhead,
      runDescription: RunDescription | null,
      isOwn = runDescription === null,
    ): void {
      const place = { run, branch, playhead };
      const modeStack = modesOverOwnRun();
      set({ playing: false });
      if (isOwn) replaceRun(place, true);
      // The start of a scenario or a lesson is its first stop.
      else show(place, { ...PREPARED_VIEW, runDescription, modeStack, wantsToPlay: false });
    },

    /** Starts an empty cluster with the same setup, seed and speed. Playback stays running or paused, as it was. */
    startOver(): void {
      if (refuseIfLive()) return;
      const { playhead, run, branch } = controller;
      const setup = clusterSetupOf(run.origin, branch, playhead.moment.world);
      resumeForAction();
      recorder.asOneAction('start-over', () => {
        replaceRun(startOf({ ...setup, seed: run.origin.seed }));
      });
    },

    /** Suspends the user's own run, and reopens `previousRun` as it was left. */
    returnToPreviousRun(): void {
      const { previousRun } = get();
      if (previousRun === null) return;
      const modes = withDetourStart(
        { modeStack: modesOverOwnRun() },
        detourStartOf(previousRun.state),
      );
      // Clear the Undo history, which could lead back to an outdated copy of the user's own run.
      const state = {
        ...previousRun.state,
        ...modes,
        undoHistory: EMPTY_UNDO_HISTORY,
        playing: false,
      };
      resume({ ...previousRun, state });
    },

    /**
     * Leaves a scenario, lesson or recording, and returns to the user's own run. Playback resumes if the user's run was
     * playing when it was suspended.
     */
    returnToFreePlay(): void {
      set({ activeClass: null, beforePresenting: null });
      resume(freePlayRunOf(captureRun(controller)));
    },

    /** Makes the open run the class's item, in place of any item that it has suspended. */
    markAsClassItem(): void {
      const returnTo = runToReturnTo(get()) && freePlayRunOf(captureRun(controller));
      const item: StackedMode = { mode: 'content', returnTo, isClassItem: true };
      set(withDetourStart({ modeStack: [item] }, detourStartOf(get())));
    },

    /** Returns to the class's item where it was left, paused. */
    returnToClassItem(): void {
      const item = suspendedClassItem(get());
      if (item !== null) resume({ ...item, state: { ...item.state, playing: false } });
      const { activeClass, logSheet } = get();
      if (activeClass === null) return;
      const { comparison, logSheet: planned } = activeClass;
      set({ comparison, sheet: planned && 'logs' });
      // Answers that were revealed stay so, unless the sheet has shown other logs since.
      if (planned !== null && planned.question !== logSheet?.question) set({ logSheet: planned });
    },

    /** Leaves a counterexample and reopens the Break it sheet. Any class stays open. */
    returnToBreakIt(): void {
      const entry = findMode(get().modeStack, 'counterexample');
      if (entry === undefined) return;
      resume(entry.returnTo);
      set({ sheet: 'break-it' });
    },

    /**
     * Closes the sheet, and makes the run that was just opened a demonstration. Exit restores both `returnTo` and the
     * sheet.
     */
    showDemonstration(returnTo: SuspendedRun, leftSheet: SheetToReopen): void {
      const modeStack = withMode(get().modeStack, { mode: 'demonstration', returnTo, leftSheet });
      set({ modeStack, sheet: null });
    },

    /** Leaves a demonstration for the sheet that it came from. */
    returnFromDemonstration(): void {
      const entry = findMode(get().modeStack, 'demonstration');
      if (entry === undefined) return;
      resume(entry.returnTo);
      set(entry.leftSheet);
    },

    /** Shows real nodes. The simulated run keeps its position. */
    attachLiveSource(liveSource: LiveClusterSource): void {
      const returnTo = captureRun(controller);
      const { runDescription } = get();
      closeLiveSource();
      const modeStack = withMode(withoutModes(get().modeStack, 'detour'), {
        mode: 'live',
        returnTo,
      });
      set({ liveSource, sheet: null, modeStack });
      const { tip } = liveSource.run.branch(0);
      controller.open(
        liveSource.run,
        0,
        { moment: tip, time: tip.world.time },
        { runDescription, modeStack },
      );
      this.followLive();
    },

    /** Returns to the simulated run. */
    detachLiveSource(): void {
      resume(captureRun(controller));
    },

    followLive(): void {
      set({ playing: true, wantsToPlay: true, speed: 1, followsLive: true, clientRequest: null });
    },

    /** Updates the panels after a live or recorded run has grown. */
    publishNewEvents(): void {
      controller.branch = controller.latestBranch;
      set({ branch: controller.branch });
    },
  };
}
