import type { LineEdits } from '../../core/edits/editable-lines.js';
import { Run } from '../../core/history/run.js';
import type { RunSubject } from '../../teaching/scenarios/scenario-document.js';
import type { Origin } from '../../core/simulation/world.js';
import type { PlayheadController } from './playhead-controller.js';
import type { Playhead } from './playhead.js';
import type { RunPosition } from './app-state.js';
import type { LiveClusterSource } from './live-cluster-source.js';

/** Actions that open another run or real nodes, and that return to the previous run. */
export function createOpenRunActions(cursor: PlayheadController) {
  const { getState: get, setState: set } = cursor.store;
  /** The last run without a subject, as the user left it. */
  let freePlay: { readonly position: RunPosition; readonly playing: boolean } | null = null;
  /** The position in the simulated run while real nodes are shown. */
  let suspendedPosition: RunPosition | null = null;

  function closeLiveSource(): void {
    get().liveSource?.close();
    suspendedPosition = null;
    set({ liveSource: null, followsLive: false });
  }

  /** The position in the simulated run, even while real nodes are shown. */
  function simulatedPosition(): RunPosition {
    const { speed, subject, detourStart } = get();
    const { run, branch, playhead } = cursor;
    return suspendedPosition ?? { run, branch: branch.id, playhead, speed, subject, detourStart };
  }

  /**
   * Lets the user return to the current run. Scenarios and counterexamples can be reopened, so they are kept only if
   * the user changed them.
   */
  function rememberCurrentRun(): void {
    const position = simulatedPosition();
    const playing = get().playing && suspendedPosition === null;
    const isFreePlay = position.subject === null && get().counterexample === null;
    if (isFreePlay) freePlay = { position, playing };
    const hasUserActions = position.run.branches.some(({ actions }) => actions.length > 0);
    const isUsersRun = isFreePlay && position.playhead.moment.world.events > 0;
    const isLesson = position.subject?.lesson !== undefined;
    if (position.run.isRecorded || isUsersRun || (hasUserActions && !isLesson))
      set({ previousRun: position });
  }

  return {
    simulatedPosition,

    /** `counterexample` has the changed rules, if the run is meant to show their effect. */
    startNewRun(origin: Origin, counterexample: LineEdits | null = null): void {
      const { liveSource } = get();
      if (liveSource !== null) {
        liveSource.showUnsupportedNotice();
        return;
      }
      rememberCurrentRun();
      const run = new Run(origin);
      cursor.run = run;
      cursor.open(run, 0, { moment: run.at(0, 0), time: 0 }, null);
      set({ counterexample, witnessSheet: null });
    },

    openRun(run: Run, branchId: number, playhead: Playhead, subject: RunSubject | null): void {
      rememberCurrentRun();
      closeLiveSource();
      set({ playing: false, counterexample: null, witnessSheet: null });
      cursor.run = run;
      cursor.open(run, branchId, playhead, subject);
    },

    restorePosition({ run, branch, playhead, subject, speed, detourStart }: RunPosition): void {
      this.openRun(run, branch, playhead, subject);
      set({ speed, detourStart });
    },

    /** Returns to the previous run at its last position. The current one becomes the previous run. */
    returnToPreviousRun(): void {
      const { previousRun } = get();
      if (previousRun === null) return;
      set({ previousRun: null });
      this.restorePosition(previousRun);
    },

    /** Leaves a scenario, lesson or recording for the run that was open before. It plays on if it was playing. */
    returnToFreePlay(): void {
      set({ lecture: null });
      this.restoreFreePlay();
    },

    /** Leaves a counterexample for the sheet that it came from. A class stays open. */
    returnToBreakIt(): void {
      const { counterexample } = get();
      this.restoreFreePlay();
      set({ sheet: 'break-it', breakItDraft: counterexample });
    },

    /** Leaves the run behind Show how for the sheet that it came from. */
    returnToLogSheet(): void {
      const { witnessSheet } = get();
      this.restoreFreePlay();
      set({ sheet: witnessSheet, witnessSheet: null });
    },

    restoreFreePlay(): void {
      const left = freePlay;
      set({ tab: 'story', baseTab: 'story', isPanelExpanded: false });
      if (left === null) {
        set({ subject: null, counterexample: null, lastStop: null, isAtStop: false });
        return;
      }
      this.restorePosition(left.position);
      if (get().previousRun?.run === left.position.run) set({ previousRun: null });
      set({ playing: left.playing });
    },

    /** Shows real nodes. The simulated run keeps its position. */
    attachLiveSource(liveSource: LiveClusterSource): void {
      const position = simulatedPosition();
      closeLiveSource();
      suspendedPosition = position;
      const { tip } = liveSource.run.branch(0);
      cursor.open(liveSource.run, 0, { moment: tip, time: tip.world.time }, get().subject);
      set({ liveSource, sheet: null, lastStop: null, isAtStop: false });
      this.followLive();
    },

    /** Returns to the run at its last position. */
    detachLiveSource(): void {
      const position = simulatedPosition();
      closeLiveSource();
      set({ playing: false, speed: position.speed });
      cursor.open(position.run, position.branch, position.playhead, get().subject);
      set({ detourStart: position.detourStart });
    },

    followLive(): void {
      set({ playing: true, speed: 1, followsLive: true, clientRequest: null });
    },

    /** Updates the panels after a live or recorded run has grown. */
    publishNewEvents(): void {
      cursor.branch = cursor.latestBranch;
      set({ branch: cursor.branch });
    },
  };
}
