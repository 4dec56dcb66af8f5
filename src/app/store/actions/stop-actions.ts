import type { StoryStop } from '../../../teaching/scenarios/story-items.js';
import { isNextEventPast } from '../../../core/history/run-point.js';
import type { createPlaybackActions } from './playback-actions.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import {
  isFollowingScenarioStops,
  momentAtStop,
  nextStop,
  previousStop,
  stopAtSameMoment,
} from '../playback/scenario-stops.js';
import type { Moment } from '../../../core/history/moment.js';
import type { AppState } from '../state/app-state.js';
import type { Playhead } from '../state/playhead.js';
import type { createStepActions } from './step-actions.js';
import { panelVisibilityOf } from '../modes/story-layout.js';
import type { ViewActions } from './view-actions.js';
import { isInClass } from '../modes/class-item.js';

type Actions = ViewActions &
  ReturnType<typeof createPlaybackActions> &
  Pick<ReturnType<typeof createStepActions>, 'stepOver'>;

/** A jump to a stop ends after this many new events, so that a far one cannot block the page. */
const MAX_EVENTS_IN_JUMP = 20_000;

/** Actions that move through a scenario stop by stop. */
export function createScenarioStopActions(controller: PlayheadController, actions: Actions) {
  const { getState: get } = controller.store;

  /** Returns the playhead at a stop, or as far towards it as a jump may go. `next` plays or only peeks at an event. */
  function findWayTo(
    stop: StoryStop,
    next: (moment: Moment) => Moment,
  ): { readonly playhead: Playhead; readonly isReached: boolean } {
    const { moments, past } = controller;
    let moment = momentAtStop(stop, past);
    for (let count = 0; !isNextEventPast(stop, moment.world, moments.nextAt(moment)); count++) {
      if (count === MAX_EVENTS_IN_JUMP)
        return { playhead: { moment, time: moment.world.time }, isReached: false };
      moment = next(moment);
    }
    const time = Math.max(stop.at, moment.world.time);
    return { playhead: { moment, time, stopNumber: stop.number }, isReached: true };
  }

  function goToStop(stop: StoryStop): void {
    const { playhead, isReached } = findWayTo(stop, controller.moments.next);
    controller.moveTo(playhead);
    if (isReached) controller.stayPaused();
  }

  /** Goes back to a stop's moment. If several stops share it, the one that the user has left is shown again. */
  function returnToMomentOf(stop: StoryStop): void {
    const { moment, time } = findWayTo(stop, controller.moments.next).playhead;
    controller.moveTo({ moment, time });
    controller.stayPaused();
  }

  /** Plays to the next scenario stop. If playback is already running towards that stop, it jumps there instead. */
  function advanceToNextStop(): void {
    const stop = nextStop(get());
    if (stop === null) return;
    const isPanelShown = panelVisibilityOf(get(), controller.run.isRecorded) === 'shown';
    if (isPanelShown && !get().presenting) actions.hideControls();
    const isOnTheWay = get().playing && !actions.isLingering();
    if (isOnTheWay || stopAtSameMoment(get(), 1) !== null) goToStop(stop);
    else actions.playToNextStop();
  }

  return {
    goToStop,
    advanceToNextStop,

    /** Returns the state at a stop, without moving there. */
    previewStop: (stop: StoryStop): AppState =>
      controller.previewAt(findWayTo(stop, controller.past.peek).playhead),

    /**
     * Handles a presentation clicker by moving to the next or previous scenario stop. If there is no such stop, it
     * takes an ordinary step.
     */
    stepByStop(direction: 1 | -1): void {
      const state = get();
      const stop = direction === 1 ? nextStop(state) : previousStop(state);
      if (!isFollowingScenarioStops(state) || state.activeClass?.slideAt(state) === 'end')
        actions.stepOver(direction);
      else if (stop !== null) {
        actions.restoreTabIfPresenting();
        if (direction === 1) advanceToNextStop();
        else if (state.isAtStop) goToStop(stop);
        else returnToMomentOf(stop);
      } else if (isInClass(state) || direction === 1) actions.stepOver(direction);
    },
  };
}
