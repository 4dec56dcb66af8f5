/** A process's clock. Adding `offset` (ms) converts its times to the page's clock. */
interface Clock {
  readonly ahead: number;
  /** The largest possible offset. With a larger one, an event would arrive before it happened. */
  readonly most: number;
  /** True once it has been used. From then on, small errors stay, so that times don't jitter. */
  readonly settled: boolean;
  /** The page's time when its process was last heard. */
  readonly heard: number;
}

/** An event cannot take longer than this to reach the page, so a larger difference means that the offset is wrong. */
const MOST_WRONG = 250;

const UNKNOWN: Clock = { ahead: 0, most: Infinity, settled: false, heard: -Infinity };

/** Time in ms after which a silent process no longer affects the common offset. */
const SILENT = 1000;

/**
 * Aligns the clocks of several processes with the page's clock, by the names of their runs (`boot`).
 *
 * A clock is set as if its fastest message had taken no time. The error is the travel time of that message, which is
 * similar for all processes and therefore invisible. If a message would still arrive before it was sent, the receiver's
 * clock is set forward. If the first messages were slow because the page was busy, later ones show that a clock is far
 * ahead, and it is set back.
 */
export class Clocks {
  readonly #clocks = new Map<string, Clock>();

  /** Records that an event at the process's time `at` reached the page at `receivedAt`. */
  hear(boot: string, at: number, heard: number): void {
    const { ahead, most: before, settled } = this.#of(boot);
    const most = Math.min(before, heard - at);
    const keeps = settled && ahead <= most + MOST_WRONG;
    this.#clocks.set(boot, { ahead: keeps ? ahead : most, most, settled, heard });
  }

  read(boot: string, at: number): number {
    return at + this.#of(boot).ahead;
  }

  /** Fixes a clock at its current offset, unless it is far off. */
  settle(boot: string): void {
    const clock = this.#of(boot);
    if (!clock.settled) this.#clocks.set(boot, { ...clock, settled: true });
  }

  /** Sets a clock forward, so that a process's time is not before one of the page's. Returns true if it moved. */
  setForward(boot: string, at: number, notBefore: number): boolean {
    const clock = this.#of(boot);
    const wanted = Math.min(notBefore - at, clock.most + MOST_WRONG);
    if (wanted <= clock.ahead) return false;
    this.#clocks.set(boot, { ...clock, ahead: wanted, settled: true });
    return true;
  }

  /**
   * The present on the aligned clocks, at a time of the page's. If all clocks are ahead by some ms, for example after a
   * busy start, this must not delay the display.
   */
  present(now: number): number {
    const alive = [...this.#clocks.values()].filter(({ heard }) => heard > now - SILENT);
    const excess = Math.min(...alive.map(({ ahead, most }) => ahead - most));
    return alive.length === 0 ? now : now + Math.max(0, excess);
  }

  #of(boot: string): Clock {
    return this.#clocks.get(boot) ?? UNKNOWN;
  }
}
