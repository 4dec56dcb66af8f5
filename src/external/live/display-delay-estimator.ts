/**
 * The minimum delay with which live events are shown. Events arrive with varying latency, and the delay allows them to
 * be sorted. It grows while events arrive later than this.
 */
export const MIN_DISPLAY_DELAY_MS = 250;
export const MAX_DISPLAY_DELAY_MS = 2000;

/** The safety margin that is added to the greatest recent lateness. */
const MARGIN_MS = 50;

/** The length of a measuring window. A late event affects the delay for one to two windows. */
const WINDOW_MS = 1000;

/** Speed at which the delay shrinks again, in ms per ms: meanwhile, the run plays at double speed. */
const SHRINK_RATE = 1;

/** Estimates how far the display must lag behind real time to include the slowest recent event. */
export class DisplayDelayEstimator {
  #delay = MIN_DISPLAY_DELAY_MS;
  #previousWindowMax = MIN_DISPLAY_DELAY_MS;
  #currentWindowMax = MIN_DISPLAY_DELAY_MS;
  #windowStart = -Infinity;
  #updatedAt = Infinity;

  recordLateness(latenessMs: number): void {
    this.#currentWindowMax = Math.max(
      this.#currentWindowMax,
      Math.min(latenessMs + MARGIN_MS, MAX_DISPLAY_DELAY_MS),
    );
  }

  update(now: number): number {
    if (now - this.#windowStart > WINDOW_MS) {
      this.#previousWindowMax = this.#currentWindowMax;
      this.#currentWindowMax = MIN_DISPLAY_DELAY_MS;
      this.#windowStart = now;
    }
    const shrunk = this.#delay - SHRINK_RATE * Math.max(0, now - this.#updatedAt);
    this.#delay = Math.max(this.#previousWindowMax, this.#currentWindowMax, shrunk);
    this.#updatedAt = now;
    return this.#delay;
  }
}
