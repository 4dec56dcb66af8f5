/** A process's clock. Adding `offset` (ms) converts its times to the page's clock. */
interface Clock {
  readonly offset: number;
  /** The largest possible offset. With a larger one, an event would arrive before it happened. */
  readonly maxOffset: number;
  /** True once the offset has been used. Small errors are then left uncorrected, so that times don't jitter. */
  readonly isFixed: boolean;
  /** The page's time when its process was last heard. */
  readonly lastHeardAt: number;
}

/** An event cannot take longer than this to reach the page, so a larger difference means that the offset is wrong. */
const MAX_SKEW_MS = 250;

const UNKNOWN_CLOCK: Clock = {
  offset: 0,
  maxOffset: Infinity,
  isFixed: false,
  lastHeardAt: -Infinity,
};

/** Time in ms after which a silent process no longer affects the common offset. */
const SILENCE_LIMIT_MS = 1000;

/**
 * Aligns the clocks of several processes, identified by boot ID, with the page's clock.
 *
 * A clock is set as if its fastest message had taken no time. The error is that message's travel time, which is similar
 * for all processes and therefore invisible. If a message would still arrive before it was sent, the receiver's clock
 * is set forward. If the first messages were slow because the page was busy, later messages show that a clock is far
 * ahead, and it is set back.
 */
export class ClockAligner {
  readonly #clocks = new Map<string, Clock>();

  /** Records that an event at the process's time `at` reached the page at `receivedAt`. */
  recordArrival(boot: string, at: number, receivedAt: number): void {
    const { offset, maxOffset: before, isFixed } = this.#clockOf(boot);
    const maxOffset = Math.min(before, receivedAt - at);
    const keepsOffset = isFixed && offset <= maxOffset + MAX_SKEW_MS;
    this.#clocks.set(boot, {
      offset: keepsOffset ? offset : maxOffset,
      maxOffset,
      isFixed,
      lastHeardAt: receivedAt,
    });
  }

  toPageTime(boot: string, at: number): number {
    return at + this.#clockOf(boot).offset;
  }

  /** Locks a clock's offset, so that later arrivals change it only if it is far off. */
  fixOffset(boot: string): void {
    const clock = this.#clockOf(boot);
    if (!clock.isFixed) this.#clocks.set(boot, { ...clock, isFixed: true });
  }

  /**
   * Sets a clock forward, so that the process's time `at` is no earlier than the page's time `notBefore`. The offset is
   * capped at `maxOffset + MAX_SKEW_MS`, so the clock may fall short of that target. Returns true if the clock moved.
   */
  setForward(boot: string, at: number, notBefore: number): boolean {
    const clock = this.#clockOf(boot);
    const wanted = Math.min(notBefore - at, clock.maxOffset + MAX_SKEW_MS);
    if (wanted <= clock.offset) return false;
    this.#clocks.set(boot, { ...clock, offset: wanted, isFixed: true });
    return true;
  }

  /**
   * Returns the current time on the aligned clocks. All of them can be ahead of the page's clock, for example after a
   * busy start. The smallest difference is then added to `now`, so that events are not displayed late.
   */
  alignedNow(now: number): number {
    const alive = [...this.#clocks.values()].filter(
      ({ lastHeardAt }) => lastHeardAt > now - SILENCE_LIMIT_MS,
    );
    const excess = Math.min(...alive.map(({ offset, maxOffset }) => offset - maxOffset));
    return alive.length === 0 ? now : now + Math.max(0, excess);
  }

  #clockOf(boot: string): Clock {
    return this.#clocks.get(boot) ?? UNKNOWN_CLOCK;
  }
}
