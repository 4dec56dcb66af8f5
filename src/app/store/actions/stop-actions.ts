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

  function goToStop(stop: StoryStop): void {
    const { moments, past } = controller;
    let moment = momentAtStop(stop, past);
    for (let count = 0; !isNextEventPast(stop, moment.world, moments.nextAt(moment)); count++) {
      if (count === MAX_EVENTS_IN_JUMP)
        return controller.moveTo({ moment, time: moment.world.time });
      moment = moments.next(moment);
    }
    controller.moveToStop(stop, { moment, time: Math.max(stop.at, moment.world.time) });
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
        else goToStop(stop);
      } else if (isInClass(state) || direction === 1) actions.stepOver(direction);
    },
  };
}
