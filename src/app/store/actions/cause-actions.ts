import type { PlayheadController } from '../playback/playhead-controller.js';

/**
 * Ends the explanation of an event's causes as soon as the playhead moves to another event. Only the explanation's own
 * controls keep it open, by moving with `seekKeepingCauses`.
 */
export function createCauseActions(controller: PlayheadController) {
  const { store } = controller;
  let keepsCauses = false;
  store.subscribe(({ causalChain, moment }, before) => {
    const hasLeft =
      causalChain === before.causalChain && moment.world.events !== before.moment.world.events;
    if (causalChain !== null && hasLeft && !keepsCauses) store.setState({ causalChain: null });
  });

  return {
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
