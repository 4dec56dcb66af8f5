import type { LineEdits } from '../../core/edits/editable-lines.js';
import { Run } from '../../core/history/run.js';
import type { RunSubject } from '../../teaching/scenarios/scenario-document.js';
import type { Origin } from '../../core/simulation/world.js';
import type { PlayheadController } from './playhead-controller.js';
import type { Playhead } from './playhead.js';
import type { AppState, FreePlay, RunPosition, SheetName } from './app-state.js';
import type { LeftSetup } from './left-setup.js';
import { detourStartOf, withDetourStart } from './detour.js';
import { findMode, withMode, withoutModes } from './mode-stack.js';
import type { LiveClusterSource } from './live-cluster-source.js';

/** The free play to which the open scenario or counterexample leads back. */
const suspendedFreePlay = ({ modeStack }: AppState): FreePlay | null =>
  findMode(modeStack, 'counterexample')?.returnTo ??
  findMode(modeStack, 'subject')?.returnTo ??
  null;

/** Actions that open another run or real nodes, and that return to the previous run. */
export function createOpenRunActions(controller: PlayheadController) {
  const { getState: get, setState: set } = controller.store;

  function closeLiveSource(): void {
    get().liveSource?.close();
    set({ liveSource: null, followsLive: false, modeStack: withoutModes(get().modeStack, 'live') });
  }

  /** The position in the simulated run, even while real nodes are shown. */
  function simulatedPosition(): RunPosition {
    const { speed, subject, modeStack } = get();
    const detourStart = detourStartOf({ modeStack });
    const { run, branch, playhead } = controller;
    const suspended = findMode(modeStack, 'live')?.returnTo;
    return suspended ?? { run, branch: branch.id, playhead, speed, subject, detourStart };
  }

  /**
   * Lets the user return to the current run. Scenarios and counterexamples can be reopened, so they are kept only if
   * the user changed them. Returns the free play to which Exit should lead from the next run.
   */
  function rememberCurrentRun(): FreePlay | null {
    const { modeStack, liveSource } = get();
    const position = simulatedPosition();
    const playing = get().playing && liveSource === null;
    const isFreePlay =
      position.subject === null && findMode(modeStack, 'counterexample') === undefined;
    const hasUserActions = position.run.branches.some(({ actions }) => actions.length > 0);
    const isUsersRun = isFreePlay && position.playhead.moment.world.events > 0;
    const isChanged = hasUserActions && position.subject?.lesson === undefined;
    if (position.run.isRecorded || isUsersRun || isChanged) set({ previousRun: position });
    return isFreePlay ? { position, playing } : suspendedFreePlay(get());
  }

  return {
    simulatedPosition,

    /** `edits` has the changed rules, if the run is meant to show their effect. */
    startNewRun(origin: Origin, edits: LineEdits | null = null): void {
      const { liveSource } = get();
      if (liveSource !== null) {
        liveSource.showUnsupportedNotice();
        return;
      }
      const returnTo = rememberCurrentRun();
      const run = new Run(origin);
      controller.run = run;
      const modeStack = withoutModes(get().modeStack, 'subject');
      controller.open(run, 0, { moment: run.at(0, 0), time: 0 }, { subject: null, modeStack });
      set({ modeStack: edits === null ? [] : [{ mode: 'counterexample', returnTo, edits }] });
    },

    openRun(run: Run, branchId: number, playhead: Playhead, subject: RunSubject | null): void {
      const returnTo = rememberCurrentRun();
      closeLiveSource();
      set({
        playing: false,
        modeStack: withoutModes(get().modeStack, 'counterexample', 'demonstration'),
      });
      controller.run = run;
      controller.open(run, branchId, playhead, {
        subject,
        modeStack: subject === null ? [] : [{ mode: 'subject', returnTo }],
      });
    },

    restorePosition({ run, branch, playhead, subject, speed, detourStart }: RunPosition): void {
      this.openRun(run, branch, playhead, subject);
      set({ speed, ...withDetourStart(get(), detourStart) });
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
      const edits = findMode(get().modeStack, 'counterexample')?.edits ?? null;
      this.restoreFreePlay();
      set({ sheet: 'break-it', breakItDraft: edits });
    },

    /** Closes a sheet for the run that was just opened. Exit leads back from that run. */
    showDemonstration(returnTo: SheetName | null, leftSetup: LeftSetup | null = null): void {
      const { modeStack } = get();
      const entry = returnTo && ({ mode: 'demonstration', returnTo, leftSetup } as const);
      set({ modeStack: entry ? withMode(modeStack, entry) : modeStack, sheet: null });
    },

    /** Leaves the run behind Show how for the sheet that it came from. */
    returnFromDemonstration(): void {
      const { returnTo = null, leftSetup = null } =
        findMode(get().modeStack, 'demonstration') ?? {};
      this.restoreFreePlay();
      set({ sheet: returnTo, leftSetup });
    },

    restoreFreePlay(): void {
      const left = suspendedFreePlay(get());
      set({ tab: 'story', baseTab: 'story', isPanelExpanded: false });
      if (left === null) {
        set({ subject: null, modeStack: [], lastStop: null, isAtStop: false });
        return;
      }
      this.restorePosition(left.position);
      if (get().previousRun?.run === left.position.run) set({ previousRun: null });
      set({ playing: left.playing });
    },

    /** Shows real nodes. The simulated run keeps its position. */
    attachLiveSource(liveSource: LiveClusterSource): void {
      const returnTo = simulatedPosition();
      closeLiveSource();
      const below = withoutModes(get().modeStack, 'detour');
      set({ liveSource, sheet: null, modeStack: withMode(below, { mode: 'live', returnTo }) });
      const { tip } = liveSource.run.branch(0);
      controller.open(liveSource.run, 0, { moment: tip, time: tip.world.time }, get());
      this.followLive();
    },

    /** Returns to the run at its last position. */
    detachLiveSource(): void {
      const position = simulatedPosition();
      closeLiveSource();
      set({ playing: false, speed: position.speed });
      controller.open(position.run, position.branch, position.playhead, get());
      set(withDetourStart(get(), position.detourStart));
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
