import type { StoryStop } from '../../../teaching/story/story-items.js';
import type { createPlaybackActions } from './playback-actions.js';
import type { PlayheadController } from '../playback/playhead-controller.js';
import { advancePlayheadTo } from '../state/playhead.js';
import { activeStops, isFollowingScenarioStops, nextStop } from '../playback/scenario-stops.js';
import type { createStepActions } from './step-actions.js';
import { panelVisibilityOf } from '../modes/story-layout.js';
import type { ViewActions } from './view-actions.js';

type Actions = ViewActions &
  ReturnType<typeof createPlaybackActions> &
  Pick<ReturnType<typeof createStepActions>, 'stepOver'>;

/** A jump to a stop ends after this many new events, so that a far one cannot block the page. */
const MAX_EVENTS_IN_JUMP = 20_000;

/** Actions that move through a scenario stop by stop. */
export function createScenarioStopActions(controller: PlayheadController, actions: Actions) {
  const { getState: get } = controller.store;

  function goToStop({ at }: StoryStop): void {
    const moment = controller.source.atTime(controller.branch.id, at);
    let count = 0;
    const isTooFar = () => ++count === MAX_EVENTS_IN_JUMP;
    const from = { moment, time: moment.world.time };
    controller.moveTo(advancePlayheadTo(from, at, controller.moments, isTooFar));
  }

  /** Plays to the next scenario stop. If playback is already running towards that stop, it jumps there instead. */
  function advanceToNextStop(): void {
    const stop = nextStop(get());
    if (stop === null) return;
    const isPanelShown = panelVisibilityOf(get(), controller.run.isRecorded) === 'shown';
    if (isPanelShown && !get().presenting) actions.hideControls();
    if (get().playing && !actions.isLingering()) goToStop(stop);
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
      const { time } = controller.playhead;
      const stop =
        direction === 1 ? nextStop(state) : activeStops(state).findLast(({ at }) => at < time);
      const isInClass = state.presenting && state.lecture !== null;
      if (!isFollowingScenarioStops(state) || state.lecture?.slideAt(state) === 'end')
        actions.stepOver(direction);
      else if (stop != null) {
        actions.restoreTabIfPresenting();
        if (direction === 1) advanceToNextStop();
        else goToStop(stop);
      } else if (isInClass || direction === 1) actions.stepOver(direction);
    },
  };
}
