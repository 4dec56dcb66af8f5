/**
 * Events arrive late, some later than others. The page shows all of them with this delay in ms, so that their order is
 * known, and with a longer one while events arrive too late for that.
 */
export const MIN_DISPLAY_DELAY_MS = 250;
export const MAX_DISPLAY_DELAY_MS = 2000;

/** Added to the greatest recent lateness, in ms. */
const MARGIN_MS = 50;

/** A late event counts as recent for one to two windows. */
const WINDOW_MS = 1000;

/** Speed at which the delay shrinks again, in ms per ms: meanwhile, the run plays at double speed. */
const SHRINK_RATE = 1;

/** The delay of the displayed run, as long as the slowest recent event requires. */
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
