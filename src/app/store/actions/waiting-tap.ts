/** A tap whose action waits until its button has been drawn as pressed. Playback stands still meanwhile. */
export interface WaitingTap {
  readonly isWaiting: () => boolean;
  /** Lets an action wait. An earlier one is carried out first. Returns a function that carries out only this one. */
  readonly start: (act: () => void) => () => void;
  /** Carries out the waiting action, if there is one. */
  readonly finish: () => void;
}

export function createWaitingTap(): WaitingTap {
  let waiting: { readonly act: () => void } | null = null;

  function finish(): void {
    const tap = waiting;
    waiting = null;
    tap?.act();
  }

  return {
    isWaiting: () => waiting !== null,
    start(act) {
      finish();
      const tap = { act };
      waiting = tap;
      return () => {
        if (waiting === tap) finish();
      };
    },
    finish,
  };
}
