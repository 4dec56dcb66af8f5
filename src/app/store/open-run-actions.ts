import type { LineEdits } from '../../core/edits/editable-lines.js';
import { Run } from '../../core/history/run.js';
import type { RunSubject } from '../../teaching/scenarios/scenario-document.js';
import type { Origin } from '../../core/simulation/world.js';
import type { PlayheadController } from './playhead-controller.js';
import type { Playhead } from './playhead.js';
import {
  lessonToolOf,
  type CoveredRun,
  type LeftSheet,
  type RunPosition,
  type Tool,
} from './app-state.js';
import { detourStartOf, withDetourStart } from './detour.js';
import { findMode, isFreePlay, withMode, withoutModes } from './mode-stack.js';
import type { LiveClusterSource } from './live-cluster-source.js';
import { pickRunState } from './run-state.js';
import { setupOf } from './setup-of.js';

/** The free play at the bottom of the covered runs; null if that run has since been given a subject. */
function freePlayUnder(covered: CoveredRun): CoveredRun | null {
  if (isFreePlay(covered.state)) return covered;
  const below = covered.state.modeStack.find((entry) => entry.mode !== 'detour')?.returnTo;
  return below == null ? null : freePlayUnder(below);
}

/** Predicting moves on to the next run, and a change of members stops following its run once it is covered. */
const toolToResume = (tool: Tool | null): Tool | null =>
  tool?.name === 'predict' || tool?.name === 'members' ? (lessonToolOf(tool) ?? null) : tool;

/** Actions that open another run or real nodes, and that return to the previous run. */
export function createOpenRunActions(controller: PlayheadController) {
  const { getState: get, setState: set } = controller.store;

  function closeLiveSource(): void {
    get().liveSource?.close();
    set({ liveSource: null, followsLive: false });
  }

  /** The position in the simulated run, even while real nodes are shown. */
  function simulatedPosition(): RunPosition {
    const { speed, subject, modeStack } = get();
    const detourStart = detourStartOf({ modeStack });
    const { run, branch, playhead } = controller;
    const covered = findMode(modeStack, 'live')?.returnTo.position;
    return covered ?? { run, branch: branch.id, playhead, speed, subject, detourStart };
  }

  /** Everything that a mode must save before it replaces the simulated run. */
  function runToCover(): CoveredRun {
    const { modeStack, tool, playing, speed, tab, baseTab, view, logView, previousRun } = get();
    const runState = { ...pickRunState(get()), tool: toolToResume(tool) };
    const state = { ...runState, playing, speed, tab, baseTab, view, logView };
    return (
      findMode(modeStack, 'live')?.returnTo ?? { position: simulatedPosition(), state, previousRun }
    );
  }

  /** Scenarios and counterexamples can be reopened, so they are kept only if the user changed them. */
  function keepAsPreviousRun({ position, state }: CoveredRun): void {
    const hasUserActions = position.run.branches.some(({ actions }) => actions.length > 0);
    const isUsersRun = isFreePlay(state) && position.playhead.moment.world.events > 0;
    const isChanged = hasUserActions && position.subject?.lesson === undefined;
    if (position.run.isRecorded || isUsersRun || isChanged) set({ previousRun: position });
  }

  function uncover({ position: { run, branch, playhead }, state, previousRun }: CoveredRun): void {
    keepAsPreviousRun(runToCover());
    if (get().previousRun?.run === run) set({ previousRun });
    closeLiveSource();
    set({ playing: false, isPanelExpanded: false });
    controller.run = run;
    controller.open(run, branch, playhead, state);
  }

  /** `edits` has the changed rules, if the run is meant to show their effect. */
  function startNewRun(origin: Origin, edits: LineEdits | null = null): void {
    const { liveSource, modeStack } = get();
    if (liveSource !== null) {
      liveSource.showUnsupportedNotice();
      return;
    }
    const covered = runToCover();
    keepAsPreviousRun(covered);
    // One counterexample takes the place of another.
    const returnTo = findMode(modeStack, 'counterexample')?.returnTo ?? covered;
    const run = new Run(origin);
    const start = { moment: run.at(0, 0), time: 0 };
    controller.run = run;
    controller.open(run, 0, start, {
      modeStack: edits === null ? [] : [{ mode: 'counterexample', returnTo, edits }],
    });
  }

  /** One subject takes the place of another, so Exit leads from each of them to free play. */
  function openRun(
    run: Run,
    branchId: number,
    playhead: Playhead,
    subject: RunSubject | null,
  ): void {
    const covered = runToCover();
    keepAsPreviousRun(covered);
    closeLiveSource();
    set({ playing: false });
    controller.run = run;
    controller.open(run, branchId, playhead, {
      subject,
      modeStack: subject === null ? [] : [{ mode: 'subject', returnTo: freePlayUnder(covered) }],
    });
  }

  return {
    simulatedPosition,
    runToCover,
    startNewRun,
    openRun,

    /** Starts an empty cluster with the same setup, seed and speed. It plays only if this one does. */
    startOver(): void {
      startNewRun({
        ...setupOf(controller.playhead.moment.world),
        seed: controller.run.origin.seed,
      });
    },

    /** Returns to the previous run at its last position. The current one becomes the previous run. */
    returnToPreviousRun(): void {
      const { previousRun } = get();
      if (previousRun === null) return;
      const { run, branch, playhead, subject, speed, detourStart } = previousRun;
      set({ previousRun: null });
      openRun(run, branch, playhead, subject);
      set({ speed, ...withDetourStart(get(), detourStart) });
    },

    /** Leaves a scenario, lesson or recording for the run that was open before. It plays on if it was playing. */
    returnToFreePlay(): void {
      const freePlay = freePlayUnder(runToCover());
      set({ lecture: null, tab: 'story', baseTab: 'story', isPanelExpanded: false });
      if (freePlay === null) set({ subject: null, modeStack: [], lastStop: null, isAtStop: false });
      else uncover(freePlay);
    },

    /** Leaves a counterexample for the sheet that it came from. A class stays open. */
    returnToBreakIt(): void {
      const entry = findMode(get().modeStack, 'counterexample');
      if (entry === undefined) return;
      uncover(entry.returnTo);
      set({ sheet: 'break-it' });
    },

    /** Closes a sheet for the run that was just opened over `returnTo`. Exit leads back to both. */
    showDemonstration(returnTo: CoveredRun, leftSheet: LeftSheet): void {
      const modeStack = withMode(get().modeStack, { mode: 'demonstration', returnTo, leftSheet });
      set({ modeStack, sheet: null });
    },

    /** Leaves a demonstration for the sheet that it came from. */
    returnFromDemonstration(): void {
      const entry = findMode(get().modeStack, 'demonstration');
      if (entry === undefined) return;
      uncover(entry.returnTo);
      set(entry.leftSheet);
    },

    /** Shows real nodes. The simulated run keeps its position. */
    attachLiveSource(liveSource: LiveClusterSource): void {
      const returnTo = runToCover();
      const { subject } = get();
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
        { subject, modeStack },
      );
      this.followLive();
    },

    /** Returns to the simulated run. */
    detachLiveSource(): void {
      uncover(runToCover());
    },

    followLive(): void {
      set({ playing: true, speed: 1, followsLive: true, clientRequest: null });
    },

    /** Updates the panels after a live or recorded run has grown. */
    publishNewEvents(): void {
      controller.branch = controller.latestBranch;
      set({ branch: controller.branch });
    },
  };
}
