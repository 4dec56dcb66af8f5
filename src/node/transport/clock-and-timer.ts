import { MAX_TERM } from '../../core/raft/term-and-role-changes.js';

/**
 * Returns the highest term that a cluster can have reached, which is the number of ms since 1970, because an election
 * takes longer than 1 ms. The limit must keep growing. With a fixed limit, one message with the highest term would
 * leave no term for the next election.
 */
export function maxPlausibleTerm(): number {
  return Math.min(Date.now(), MAX_TERM);
}

/** The process's clock: ms since the Unix epoch, with a fraction. It never goes back. */
export function epochNowMs(): number {
  return performance.timeOrigin + performance.now();
}

/** Fires once, at the deadline that was set last. It is set after every step, usually to the same time or a later one. */
export class DeadlineTimer {
  readonly #onDeadline: () => void;
  #deadline = Infinity;
  #timer: NodeJS.Timeout | undefined;
  #timerDeadline = Infinity;

  constructor(onDeadline: () => void) {
    this.#onDeadline = onDeadline;
  }

  set(deadline: number): void {
    this.#deadline = deadline;
    // Restart only for an earlier deadline. A timer that fires too early reschedules itself, which is cheaper than a
    // new timer after every step.
    if (deadline < this.#timerDeadline) this.#restartTimer();
  }

  #restartTimer(): void {
    clearTimeout(this.#timer);
    this.#timerDeadline = this.#deadline;
    if (this.#deadline === Infinity) return;
    this.#timer = setTimeout(
      () => {
        this.#timerDeadline = Infinity;
        if (this.#deadline > epochNowMs()) this.#restartTimer();
        else this.#onDeadline();
      },
      // The deadline may have passed, and Node.js warns about a negative delay.
      Math.max(0, Math.ceil(this.#deadline - epochNowMs())),
    );
  }
}
