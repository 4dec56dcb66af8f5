/*
 * Plays a run in real time. On each frame, `tick` gets the speed from `PlaybackPacer`, and `advancePlayhead` converts
 * the elapsed real time to simulated time and plays the events that are due. The simulated clock waits during highlight
 * animations and at scenario stops. A question, a safety violation or a crash caused by a bug can pause playback.
 *
 * The playhead is kept in `PlayheadController`, outside the store. React renders only when the playhead is published to
 * the store, which is throttled, so the store's moment can be a few events behind.
 */
import type { Moment } from '../../../core/history/moment.js';
import { stopAtSameMoment } from '../playback/scenario-stops.js';
import type { MakeLeaderAttempt, QuestionPauseTiming } from '../state/app-state.js';
import { isNextEventPast } from '../../../core/history/run-point.js';
import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { setActiveTool, delegateToTool } from './active-tool.js';
import type { ViewActions } from './view-actions.js';
import type { WaitingTap } from './waiting-tap.js';
import { isClockHeld } from '../playback/clock-hold.js';
import { stopReadingTimeMs } from '../playback/stop-reading-time.js';
import { isRunPausedBySheet } from '../modes/page-modes.js';
import { advancePlayhead, type PlayedEvent, type Playhead } from '../state/playhead.js';
import { differOnlyInAnimatedParts, createRedrawThrottle } from '../playback/redraw-throttle.js';
import { startTimeSlice } from '../util/time-slicing.js';
import { adjacentSpeed } from '../state/playback-speeds.js';
import { pendingMakeLeaderAttempt } from './leader-attempt.js';
import { HeadlineTimer, type HeadlineReader } from '../playback/headline-timer.js';
import { StandstillLimit } from '../playback/standstill-limit.js';
import { isAtDemonstrationEnd } from '../playback/reached-demonstration-end.js';
import { isSharedEnd } from '../playback/shared-end.js';
import { isUnscriptedPanic } from '../playback/unscripted-panic.js';

const PAUSING_REASONS = new Set<PlayedEvent['interruptedBy']>([
  'violation',
  'panic',
  'demonstration-end',
  'question',
  'election-result',
  'shared-end',
]);

export function createPlaybackActions(
  controller: PlayheadController,
  viewActions: ViewActions,
  tap: WaitingTap,
) {
  const { getState: get, setState: set } = controller.store;
  const { stopPolicy: stops } = controller;
  const redraws = createRedrawThrottle();
  const standstill = new StandstillLimit();
  let allowsMotion: (() => boolean) | undefined;
  let headlineTimer: HeadlineTimer | null = null;
  const waitsForReader = (before: Moment): boolean =>
    !stops.isPlayedByProgram &&
    headlineTimer?.holdsAfter(get(), before) === true &&
    standstill.allowsReading(headlineTimer.isEssentialTitleUnread);

  /** Plays the run. This closes menus, and ends manual control. */
  function play(): void {
    for (const close of get().openMenus) close();
    if (delegateToTool(controller, (tool) => tool.onAdvance?.('play'))) return;
    if (get().tool?.name === 'by-hand') setActiveTool(controller, null);
    viewActions.restoreTabIfPresenting();
    stops.pausesAtNextStop = false;
    stops.pausesAtElectionResult = false;
    stops.isPlayedByProgram = false;
    if (!get().playing) standstill.reset();
    if (controller.isLingering) controller.advanceWait(Infinity);
    controller.startPlaying();
  }

  const isLastMomentBefore = (stop: StoryStop | null, moment: Moment): boolean =>
    stop !== null && isNextEventPast(stop, moment.world, controller.moments.nextAt(moment));

  /**
   * Returns a function that finds the tool's question about the next event, for use during one frame. It asks the tool
   * only once for each moment, because Predict takes a second call to mean that the user has skipped the question.
   */
  function createQuestionLookup(): (before: Moment) => QuestionPauseTiming {
    const timings = new Map<Moment, QuestionPauseTiming>();
    return (before) => {
      if (!timings.has(before)) timings.set(before, get().tool?.stopAt?.(before) ?? null);
      return timings.get(before) ?? null;
    };
  }

  /** Returns why playback should pause for someone who watches it. Add new reasons here, so that programs are spared. */
  function findPauseForPeople(
    moment: Moment,
    attempt: MakeLeaderAttempt | null,
  ): 'panic' | 'demonstration-end' | 'election-result' | 'shared-end' | null {
    if (isUnscriptedPanic(get(), moment)) return 'panic';
    if (isAtDemonstrationEnd(get(), moment)) return 'demonstration-end';
    if (moment.world.events === attempt?.resultEvent) return 'election-result';
    return get().sharedEnd?.pauses && isSharedEnd(get(), moment) ? 'shared-end' : null;
  }

  /**
   * Plays the next event, and reports any reason to interrupt playback. A safety violation is such a reason, unless the
   * next stop's text explains it, or it happens during a lesson's step.
   */
  function playEvent(
    before: Moment,
    stop: StoryStop | null,
    questionAt: (before: Moment) => QuestionPauseTiming,
    isOutOfTime: () => boolean,
  ): PlayedEvent {
    const { moments } = controller;
    if (isLastMomentBefore(stop, before)) return { moment: before, interruptedBy: 'scenario-stop' };
    if (waitsForReader(before)) return { moment: before, interruptedBy: 'unread-headline' };
    const question = questionAt(before);
    if (question === 'before') return { moment: before, interruptedBy: 'question' };
    const attempt = stops.pausesAtElectionResult ? pendingMakeLeaderAttempt(controller) : null;
    const moment = moments.next(before);
    const isSafe = controller.recordMoment(moment, before);
    const isExplained = stop?.title !== undefined && stops.endsAtStop;
    if (!isSafe && !isExplained && !get().tool?.playsPastViolation?.(before))
      return { moment, interruptedBy: 'violation' };
    if (get().tool?.endsWith?.(moment)) return { moment };
    if (question === 'after') return { moment, interruptedBy: 'question' };
    const reason = stops.isPlayedByProgram ? null : findPauseForPeople(moment, attempt);
    if (reason !== null) return { moment, interruptedBy: reason };
    return isOutOfTime() ? { moment, interruptedBy: 'time-slice' } : { moment };
  }

  function arriveAtStop(stop: StoryStop): void {
    controller.playhead = {
      moment: controller.playhead.moment,
      time: stop.at,
      stopNumber: stop.number,
    };
    controller.linger(stopReadingTimeMs(stop, get().preferences.language));
    if (stops.pausesAt(stop)) controller.pauseUntilPlay();
    else controller.publish();
  }

  /**
   * Publishes the playhead to the panels, if the throttle allows it. Otherwise, the diagrams stay at the earlier
   * playhead `drawn`, so that they agree with the outdated panels.
   */
  function redrawPanels(now: number, drawn: Playhead): void {
    if (differOnlyInAnimatedParts(get().moment, controller.playhead.moment)) {
      if (redraws.isDue(now)) controller.publish();
    } else if (redraws.tryRedraw(now)) controller.publish();
    else controller.waitForPanels(drawn);
  }

  return {
    /** Advances a playing run. `now` is the time of the frame in ms. */
    tick(realMs: number, now: number): void {
      const { playing, speed, followsLive, liveSource, comparison } = get();
      // A sheet holds the run without changing `playing`, so the run continues once the sheet is closed.
      if (!playing || isRunPausedBySheet(get()) || comparison !== null || isClockHeld(get()))
        return standstill.reset();
      // A tap acts on the moment at which it was made.
      if (tap.isWaiting()) return;
      if (controller.isLingering) return controller.advanceWait(realMs);
      const { moments, pacer, visiblePlayhead } = controller;
      const stop = stops.comingStop(get());
      if (stop !== null && stop === stopAtSameMoment(get(), 1)) return arriveAtStop(stop);
      const from = get().isAtStop
        ? pacer.leaveStop(get(), controller.playhead)
        : controller.playhead;
      headlineTimer?.count(get(), from.moment, realMs);
      const end = Math.min(controller.maxTime, stop?.at ?? Infinity);
      const elapsedMs = followsLive ? Math.max(0, end - from.time) / speed : realMs;
      const isOutOfTime = startTimeSlice();
      const questionAt = createQuestionLookup();
      const { interruptedBy, ...playhead } = advancePlayhead(
        from,
        elapsedMs,
        standstill.limitHighlights(get(), pacer.speedsAt(get(), from.time)),
        moments,
        (before) => playEvent(before, stop, questionAt, isOutOfTime),
        (before) =>
          isLastMomentBefore(stop, before) ||
          waitsForReader(before) ||
          questionAt(before) === 'before',
        get().tool?.endsWith,
      );
      standstill.count(get(), from, playhead, realMs);
      controller.playhead = playhead;
      const { moment, time, highlightProgress } = playhead;
      if (highlightProgress !== undefined) {
        if (moment !== get().moment) controller.publish();
        return;
      }
      const hasReachedStop = stop !== null && time >= stop.at && isLastMomentBefore(stop, moment);
      if (hasReachedStop && interruptedBy !== 'violation') {
        arriveAtStop(stop);
        return;
      }
      controller.publishStop();
      const isPastEnd = time > end;
      if (isPastEnd) controller.playhead = { moment, time: end };
      const hasCaughtUp = isPastEnd && liveSource !== null && speed >= 1;
      if (hasCaughtUp && !followsLive) set({ followsLive: true });
      const hasEnded = isPastEnd && liveSource === null;
      if (hasEnded || PAUSING_REASONS.has(interruptedBy)) controller.pauseUntilPlay();
      else redrawPanels(now, visiblePlayhead);
    },

    /** Makes playback wait for the titles that `headlineOf` returns. The store does not know the page's words itself. */
    waitForHeadlines(headlineOf: HeadlineReader): void {
      headlineTimer = new HeadlineTimer((moment) => controller.peek(moment), headlineOf);
    },

    play,
    isLingering: (): boolean => controller.isLingering,

    /** Stops the clock without changing `playing`, until the returned function is called. */
    holdClockForMenu(close: () => void): () => void {
      set({ openMenus: [...get().openMenus, close] });
      // Publish the playhead first. The store can be a few events behind, and the menu must offer the actions that are
      // possible now.
      if (get().playing) controller.publish();
      return () => set({ openMenus: get().openMenus.filter((other) => other !== close) });
    },

    /** Offers to watch a run from the start, if it was opened at its end and has no description of its own. */
    offerToWatchFromStart(): void {
      const { branch, moment, runDescription } = get();
      const { events } = moment.world;
      if (runDescription === null && events > 0 && events === branch.tip.world.events)
        set({ sharedEnd: { branch: branch.id, events, pauses: false } });
    },

    watchFromStart(): void {
      const { sharedEnd } = get();
      controller.goToEvent(0);
      set({ sharedEnd: sharedEnd && { ...sharedEnd, pauses: true }, selection: null });
      play();
    },

    /** Continues playing from an earlier playhead of this branch. */
    playFrom(playhead: Playhead): void {
      controller.moveTo(playhead);
      play();
    },

    /**
     * Shows the current moment as it would look during playback. This is used to render the frames of an exported clip.
     */
    showAsPlaying(position: Omit<Playhead, 'moment'>): void {
      controller.playhead = { moment: controller.playhead.moment, ...position };
      set({ playing: true });
      controller.publish();
    },

    playToNextStop(): void {
      play();
      stops.pausesAtNextStop = true;
    },

    /** Pauses so that the user can look at something. If the run was playing, their next action or `resume` continues it. */
    pause: () => controller.pause(),
    resume: () => controller.resume(),

    /** Lets an action continue the run, unless a lecturer, an author or a tool may be preparing it. */
    resumeForAction: (): void => {
      const { presenting, sheet, tool } = get();
      if (!presenting && sheet !== 'make' && tool === null && (allowsMotion?.() ?? true))
        controller.resume();
    },

    /** Makes an action resume the run only while `condition` holds. */
    resumeForActionsWhile(condition: () => boolean): void {
      allowsMotion = condition;
    },

    togglePlayback(): void {
      if (get().playing) controller.pauseUntilPlay(true);
      else play();
    },

    pauseWhileHidden(): void {
      const { playing, liveSource } = get();
      if (!playing || liveSource !== null) return;
      controller.pause(true);
      set({ pausedWhileHidden: true });
    },

    setSpeed(speed: number): void {
      set({ speed, followsLive: get().followsLive && speed >= 1 });
    },

    stepSpeed(steps: number): void {
      this.setSpeed(adjacentSpeed(get().speed, steps));
    },
  };
}
