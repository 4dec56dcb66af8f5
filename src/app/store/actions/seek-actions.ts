import { axisOf } from '../../../core/history/run-axis.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { findLandmarkEvent, type LandmarkEventKind } from '../playback/landmark-events.js';
import { activeStops } from '../playback/scenario-stops.js';
import { advancePlayheadTo } from '../state/playhead.js';
import { startTimeSlice } from '../util/time-slicing.js';

/** Actions that move the playhead to any time or event. They all pause the run. */
export function createSeekActions(
  controller: PlayheadController,
  seekStep: (event: number) => void,
) {
  const { getState: get, setState: set } = controller.store;

  return {
    /** Steps by this many simulated ms, but never before the start. */
    seekBy(ms: number): void {
      const { playhead, source, branch } = controller;
      const time = Math.max(0, Math.min(playhead.time + ms, controller.maxTime));
      if (ms > 0) controller.moveTo(advancePlayheadTo(playhead, time, controller.moments));
      else controller.moveTo({ moment: source.atTime(branch.id, time), time });
      controller.stayPaused();
    },

    /** Moves the playhead towards a time in ms, as far as possible without blocking the page. */
    advanceTowards(time: number): void {
      const { playhead, moments, maxTime } = controller;
      const until = Math.min(time, maxTime);
      controller.moveTo(advancePlayheadTo(playhead, until, moments, startTimeSlice()));
    },

    /** Seeks to a simulated time in ms, and shows the greeting. */
    showGreetingAt(time: number): void {
      this.seekBy(time - controller.playhead.time);
      set({ showsGreeting: true });
    },

    /** Goes to a time in ms, within the existing part of the branch. */
    seekTime(ms: number): void {
      const moment = controller.source.atTime(controller.branch.id, Math.max(0, ms));
      const end = Math.max(moment.world.time, controller.latestBranch.tip.world.time);
      controller.moveTo({ moment, time: Math.max(moment.world.time, Math.min(ms, end)) });
    },

    /** Follows a drag to a position on the branch's axis, within the existing part of the branch. */
    seekPosition(position: number): void {
      const { at: time, events } = axisOf(controller.latestBranch).pointAt(Math.max(0, position));
      if (events === undefined) this.seekTime(time);
      else this.seekAfterEvent(events, time);
    },

    /** Goes to the moment after a number of events. Throws a RangeError if this branch has fewer. */
    seekEvent: (events: number) => controller.goToEvent(events),

    /** Goes to a time in ms that lies between an event and the next one. */
    seekAfterEvent(events: number, time: number): void {
      controller.moveTo({ moment: controller.source.at(controller.branch.id, events), time });
    },

    seekStart(): void {
      const moment = controller.past.first();
      const stopNumber = activeStops(get())[0]?.number;
      controller.moveTo({ moment, time: moment.world.time, spanLength: 1, stopNumber });
    },

    seekEnd(): void {
      const moment = controller.latestBranch.tip;
      const end = activeStops(get()).at(-1);
      // The branch may have been played only up to a question, whose answer must stay hidden.
      const stopNumber = end !== undefined && end.at <= moment.world.time ? end.number : undefined;
      controller.moveTo({ moment, time: moment.world.time, stopNumber });
    },

    /** Goes to the next or previous landmark. Returns false if there is none. */
    jumpToLandmark(landmark: LandmarkEventKind, direction: 1 | -1): boolean {
      const { events } = controller.playhead.moment.world;
      const target = findLandmarkEvent(controller.latestBranch, landmark, events, direction);
      if (target !== null) seekStep(target);
      return target !== null;
    },
  };
}
