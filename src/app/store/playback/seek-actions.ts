import type { Moment } from '../../../core/history/moment.js';
import type { BranchActions } from '../branch-actions.js';
import { isOnDetour, stepBackEndsDetour } from '../modes/detour.js';
import type { PlayheadController } from './playhead-controller.js';
import { delegateToTool } from '../modes/active-tool.js';
import { findLandmarkEvent, type LandmarkEventKind } from './landmark-events.js';
import type { ViewActions } from '../view-actions.js';
import { advancePlayheadTo, type Playhead } from './playhead.js';
import { startTimeSlice } from '../time-slicing.js';
import { findLastStep, findNextStep, type SteppedBranch } from './step-targets.js';
import { lessonProgressOf, type Tool } from '../app-state.js';

/** Actions that move the playhead, step by step or to any moment. They all pause the run. */
export function createSeekActions(
  controller: PlayheadController,
  viewActions: ViewActions,
  branchActions: BranchActions,
) {
  const { getState: get, setState: set } = controller.store;
  /** Where each step began. That can be any time at which the user paused, and a step back returns there. */
  const stepOrigins = new WeakMap<Playhead, Playhead>();

  const steppedBranch = (): SteppedBranch => ({
    first: () => controller.source.at(controller.branch.id, 0),
    atTime: (time) => controller.source.atTime(controller.branch.id, time),
    peek: (moment) => controller.peek(moment),
    markedTimes: Object.values(get().subject?.marks ?? {}),
    showsVariables: get().tab === 'inspect',
  });

  /** The moment to which the next step leads. */
  function peekNextStep(): Moment {
    const { moment } = controller.playhead;
    return get().preferences.everyEvent
      ? controller.peek(moment)
      : findNextStep(moment, steppedBranch());
  }

  function peekPreviousStep(): Playhead {
    const { source, branch, playhead } = controller;
    const previous = source.at(branch.id, Math.max(0, playhead.moment.world.events - 1));
    const moment = get().preferences.everyEvent
      ? previous
      : findLastStep(previous, steppedBranch());
    return { moment, time: moment.world.time };
  }

  function stepForward(): void {
    // Pausing finishes the beat, so that a step back does not return into it.
    if (get().playing) controller.pause();
    const origin = controller.playhead;
    let eventCount = peekNextStep().world.events - origin.moment.world.events;
    if (eventCount === 0) return;
    // Inspect would show a finished exchange above changes that it did not cause.
    const { selection, tab } = get();
    if (selection?.kind === 'message' && selection.hasEnded && tab === 'inspect')
      set({ selection: null, baseTab: tab });
    while (advanceOneEvent() && eventCount > 1) eventCount--;
    controller.pause();
    stepOrigins.set(controller.playhead, origin);
  }

  function stepBack(): void {
    const target = stepOrigins.get(controller.playhead) ?? peekPreviousStep();
    if (stepBackEndsDetour({ ...get(), branch: controller.branch }, target.moment.world.events))
      branchActions.endDetour();
    else controller.moveTo(target);
  }

  /**
   * Advances to the next event, or only to its time if there is a question about it. Returns false if the run should
   * stop there.
   */
  function advanceOneEvent(): boolean {
    const { moment: before, time } = controller.playhead;
    // A step can pass hundreds of events, and every `set` runs all selectors.
    if (get().showsGreeting) set({ showsGreeting: false });
    const stop = get().tool?.stopAt?.(before) ?? null;
    if (stop === 'before') {
      controller.playhead = {
        moment: before,
        time: Math.max(time, controller.moments.nextAt(before)),
      };
      return false;
    }
    const moment = controller.moments.next(before);
    const isSafe = controller.recordMoment(moment, before);
    controller.playhead = { moment, time: Math.max(time, moment.world.time) };
    return isSafe && stop === null;
  }

  return {
    /** Advances to the next event, or only to its time if there is a question about it. */
    stepEvent(): void {
      advanceOneEvent();
      controller.pause();
    },

    peekNextStep,

    stepBackEvent(): void {
      controller.goToEvent(Math.max(0, controller.playhead.moment.world.events - 1));
    },

    /** Steps in either direction, past heartbeats and lost messages, unless the user wants to see every event. */
    stepOver(direction: 1 | -1): void {
      const stepIn = (tool: Tool) =>
        direction === 1 ? tool.onAdvance?.('step') : tool.onStepBack?.();
      if (delegateToTool(controller, stepIn)) return;
      const { tool, presenting, lecture } = get();
      // A lesson opens the lecture's next item itself, after its last step.
      const isInLessonOrDetour =
        lessonProgressOf(tool) !== undefined || isOnDetour({ ...get(), branch: controller.branch });
      if (presenting && !isInLessonOrDetour && lecture?.stepToItem(direction) === true) return;
      viewActions.restoreTabIfPresenting();
      if (direction === 1) stepForward();
      else stepBack();
    },

    /** Moves the playhead by this many simulated ms, but never before the start. */
    seekBy(ms: number): void {
      const { playhead, source, branch } = controller;
      const time = Math.max(0, Math.min(playhead.time + ms, controller.maxTime));
      if (ms > 0) controller.moveTo(advancePlayheadTo(playhead, time, controller.moments));
      else controller.moveTo({ moment: source.atTime(branch.id, time), time });
    },

    /** Moves the playhead towards a time in ms, as far as possible without blocking the page. */
    advanceTowards(time: number): void {
      const { playhead, moments, maxTime } = controller;
      const until = Math.min(time, maxTime);
      controller.moveTo(advancePlayheadTo(playhead, until, moments, startTimeSlice()));
    },

    /** `time` is in simulated ms. */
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

    /** Goes to the moment after a number of events. Throws a RangeError if this branch has fewer. */
    seekEvent: (events: number) => controller.goToEvent(events),

    seekStart: () => controller.goToEvent(0),

    seekEnd: () => controller.goToEvent(controller.latestBranch.tip.world.events),

    /** Goes to the next or previous landmark. Returns false if there is none. */
    jumpToLandmark(landmark: LandmarkEventKind, direction: 1 | -1): boolean {
      const { events } = controller.playhead.moment.world;
      const target = findLandmarkEvent(controller.latestBranch, landmark, events, direction);
      if (target !== null) controller.goToEvent(target);
      return target !== null;
    },
  };
}
