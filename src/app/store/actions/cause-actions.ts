import type { PlayheadController } from '../playback/playhead-controller.js';
import type { Playhead } from '../state/playhead.js';

/**
 * Ends the explanation of an event's causes as soon as the playhead moves to another event. Only the explanation's own
 * controls keep it open, by moving with `seekKeepingCauses`.
 */
export function createCauseActions(controller: PlayheadController) {
  const { store } = controller;
  let keepsCauses = false;
  /** The playhead at which an explanation has paused a playing run. */
  let pausedAt: Playhead | null = null;
  store.subscribe(({ causalChain, moment }, before) => {
    const hasLeft =
      causalChain === before.causalChain && moment.world.events !== before.moment.world.events;
    if (causalChain !== null && hasLeft && !keepsCauses) store.setState({ causalChain: null });
  });

  return {
    pauseForCauses(): void {
      const wasPlaying = store.getState().playing || pausedAt === controller.playhead;
      controller.pause();
      pausedAt = wasPlaying ? controller.playhead : null;
    },

    /** Closes the explanation. A run that was paused only for it plays on. */
    closeCauses(): void {
      store.setState({ causalChain: null });
      if (pausedAt === controller.playhead && !store.getState().presenting) controller.resume();
    },

    /** Goes to an event that the explanation lists. */
    seekKeepingCauses(events: number): void {
      keepsCauses = true;
      try {
        controller.goToEvent(events);
      } finally {
        keepsCauses = false;
      }
    },
  };
}
