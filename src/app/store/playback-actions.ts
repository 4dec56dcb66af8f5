import type { Moment } from '../../core/history/moment.js';
import type { PlayheadController } from './playhead-controller.js';
import { setActiveTool, delegateToTool } from './active-tool.js';
import { activeBookmarks, type ViewActions } from './view-actions.js';
import { isRunPausedBySheet } from './page-modes.js';
import { advancePlayhead } from './playhead.js';
import { differOnlyInAnimatedParts, createRedrawThrottle } from './redraw-throttle.js';
import { startTimeSlice } from './time-slicing.js';
import { quietPeriodSpeed, adjacentSpeed } from './playback-speeds.js';
import type { QuestionPauseTiming } from './app-state.js';

export function createPlaybackActions(
  cursor: PlayheadController,
  viewActions: ViewActions,
  pausesAtBookmarks: boolean,
) {
  const { getState: get, setState: set } = cursor.store;
  const redraws = createRedrawThrottle();

  /** The time of the next bookmark at which to pause, in ms; Infinity if there is none. */
  function nextBookmarkTime(): number {
    const { subject, liveSource, tool } = get();
    const ignoresBookmarks = liveSource !== null || tool !== null || subject?.name == null;
    if (!pausesAtBookmarks || ignoresBookmarks) return Infinity;
    const { time: now } = cursor.playhead;
    const upcoming = activeBookmarks(subject, cursor.branch).filter(([, time]) => time > now);
    return Math.min(...upcoming.map(([, time]) => time));
  }

  const stopAt = (moment: Moment): QuestionPauseTiming => get().tool?.stopAt?.(moment) ?? null;

  return {
    /**
     * Advances a playing run. `now` is the time of the frame in ms. The run pauses at an event that violates a
     * safety property.
     */
    tick(realMs: number, now: number): void {
      const { playing: isPlaying, speed, preferences, followsLive, liveSource } = get();
      // A sheet holds the run without changing `playing`, so the run continues once the sheet is closed.
      if (!isPlaying || isRunPausedBySheet(get()) || get().comparison !== null) return;
      const { moments, visiblePlayhead } = cursor;
      const bookmarkTime = nextBookmarkTime();
      const end = Math.min(cursor.maxTime, bookmarkTime);
      const elapsedMs = followsLive ? Math.max(0, end - cursor.playhead.time) / speed : realMs;
      const pace = { speed, quietSpeed: preferences.skipQuiet ? quietPeriodSpeed(speed) : speed };
      let before = cursor.playhead.moment;
      let isSafe = true;
      let stop: QuestionPauseTiming = null;
      const isOutOfTime = startTimeSlice();
      cursor.playhead = advancePlayhead(cursor.playhead, elapsedMs, pace, moments, {
        before: (moment) =>
          moments.nextAt(moment) > bookmarkTime || (stop = stopAt(moment)) === 'before',
        after(moment) {
          isSafe = cursor.recordMoment(moment, before);
          before = moment;
          // If there are too many events for the page to keep up, time passes more slowly.
          return !isSafe || stop === 'after' || isOutOfTime();
        },
      });
      const { moment, time } = cursor.playhead;
      if (time > end || time === bookmarkTime) {
        cursor.playhead = { moment, time: end };
        if (liveSource === null) stop = 'after';
        else if (speed >= 1 && !followsLive) set({ followsLive: true });
      }
      if (!isSafe || stop !== null) cursor.pause();
      else if (differOnlyInAnimatedParts(get().moment, moment)) {
        cursor.holdPlayhead(null);
        if (redraws.isDue(now)) cursor.publish();
      } else if (redraws.tryRedraw(now)) cursor.publish();
      else cursor.holdPlayhead(visiblePlayhead);
    },

    /** Plays the run. This ends manual control. */
    play(): void {
      if (delegateToTool(cursor, (tool) => tool.onAdvance?.('play'))) return;
      if (get().tool?.name === 'by-hand') setActiveTool(cursor, null);
      viewActions.restoreTabIfPresenting();
      set({ playing: true, pausedWhileHidden: false });
    },

    pause: () => cursor.pause(),

    togglePlayback(): void {
      if (get().playing) cursor.pause();
      else this.play();
    },

    pauseWhileHidden(): void {
      const { playing: isPlaying, liveSource } = get();
      if (!isPlaying || liveSource !== null) return;
      cursor.pause();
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
