import { LATEST_TERM } from '../../core/raft/terms.js';

/**
 * The highest term that a cluster can have reached: elections take longer than a ms, so no term exceeds the ms since
 * 1970. The limit must keep growing: if it were fixed, a message with that term would leave no term for the next
 * election.
 */
export function latestTerm(): number {
  return Math.min(Date.now(), LATEST_TERM);
}

/** The process's clock: ms since the Unix epoch, with a fraction. It never goes back. */
export function now(): number {
  return performance.timeOrigin + performance.now();
}

/** Fires once, at the deadline that was set last. It is set after every step, usually to the same time or a later one. */
export class Alarm {
  readonly #ring: () => void;
  #at = Infinity;
  #timer: NodeJS.Timeout | undefined;
  #timerAt = Infinity;

  constructor(ring: () => void) {
    this.#ring = ring;
  }

  set(at: number): void {
    this.#at = at;
    // An early timer starts another one when it expires, which costs less than a new timer after every step.
    if (at < this.#timerAt) this.#wait();
  }

  #wait(): void {
    clearTimeout(this.#timer);
    this.#timerAt = this.#at;
    if (this.#at === Infinity) return;
    this.#timer = setTimeout(
      () => {
        this.#timerAt = Infinity;
        if (this.#at > now()) this.#wait();
        else this.#ring();
      },
      Math.ceil(this.#at - now()),
    );
  }
}
