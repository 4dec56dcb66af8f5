/**
 * Events arrive late, some later than others. The page shows all of them with this delay in ms, so that their order is
 * known, and with a longer one while events arrive too late for that.
 */
export const DELAY = 250;
export const MOST_DELAY = 2000;

/** Added to the greatest recent lateness, in ms. */
const SPARE = 50;

/** A late event counts as recent for one to two windows. */
const STRETCH = 1000;

/** Speed at which the delay shrinks again, in ms per ms: meanwhile, the run plays at double speed. */
const CATCHING_UP = 1;

/** The delay of the displayed run, as long as the slowest recent event requires. */
export class Delay {
  #delay = DELAY;
  #before = DELAY;
  #lately = DELAY;
  #since = -Infinity;
  #seenAt = Infinity;

  hear(late: number): void {
    this.#lately = Math.max(this.#lately, Math.min(late + SPARE, MOST_DELAY));
  }

  at(now: number): number {
    if (now - this.#since > STRETCH) {
      this.#before = this.#lately;
      this.#lately = DELAY;
      this.#since = now;
    }
    const caughtUp = this.#delay - CATCHING_UP * Math.max(0, now - this.#seenAt);
    this.#delay = Math.max(this.#before, this.#lately, caughtUp);
    this.#seenAt = now;
    return this.#delay;
  }
}
