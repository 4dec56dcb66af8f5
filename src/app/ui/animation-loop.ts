/**
 * The most real time that one frame may report, in ms. After a longer interruption, a run continues from where it was.
 */
const MAX_FRAME_MS = 100;

export interface AnimationLoop {
  /** Requests the next frame, unless one is pending. */
  readonly request: () => void;
  readonly cancel: () => void;
}

/** Calls `onFrame` once for each request, and on every frame while `isPlaying` is true. */
export function createAnimationLoop(
  isPlaying: () => boolean,
  onFrame: (elapsedMs: number, now: number) => void,
): AnimationLoop {
  let pending = 0;
  let previous: number | null = null;

  function frame(now: number): void {
    pending = 0;
    // Request the next frame before writing to the DOM. Browsers take far longer to grant a request made later in the
    // frame.
    if (isPlaying()) request();
    onFrame(previous === null ? 0 : Math.min(now - previous, MAX_FRAME_MS), now);
    previous = isPlaying() ? now : null;
  }

  function request(): void {
    if (pending === 0) pending = requestAnimationFrame(frame);
  }

  function cancel(): void {
    cancelAnimationFrame(pending);
    pending = 0;
  }

  return { request, cancel };
}
