import type { World } from '../../core/simulation/world.js';
import type { RunSource } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';

export const MAX_LOOK_BACK_EVENTS = 32_768;
/** The number of events searched one by one. Further back, only the first moment of each block is checked. */
const MAX_LINEAR_SEARCH_EVENTS = 1024;

/** The events of a block are replayed and cached together. */
const EVENTS_PER_BLOCK = 128;

/** Random access to the worlds of a branch. It caches what it replays, so it is made for one query and then dropped. */
export class BranchWorldCache {
  readonly #run: RunSource;
  readonly #branch: number;
  readonly firstEvent: number;
  readonly #lastEvent: number;
  /** The moments replayed so far, by the first event of their block. */
  readonly #blocks = new Map<number, Moment[]>();

  constructor(run: RunSource, branch: number) {
    this.#run = run;
    this.#branch = branch;
    this.firstEvent = run.at(branch, 0).world.events;
    this.#lastEvent = run.branch(branch).tip.world.events;
  }

  /** The world after a number of events. Throws a RangeError if it is not available. */
  worldAt(events: number): World {
    if (events < this.firstEvent || events > this.#lastEvent) {
      throw new RangeError(
        `events ${this.firstEvent} to ${this.#lastEvent} are known, not ${events}`,
      );
    }
    const blockStart = Math.max(this.firstEvent, events - (events % EVENTS_PER_BLOCK));
    let moments = this.#blocks.get(blockStart);
    if (moments === undefined) {
      moments = [this.#run.at(this.#branch, blockStart)];
      this.#blocks.set(blockStart, moments);
    }
    while (moments.length <= events - blockStart) {
      moments.push(this.#run.next(this.#branch, moments.at(-1) as Moment));
    }
    return (moments[events - blockStart] as Moment).world;
  }

  /**
   * Returns the event since which a condition has held continuously up to `event`. Returns 0 if the condition held from
   * the start, and null if it began before the searched range. Beyond `MAX_LINEAR_SEARCH_EVENTS`, only one event per
   * block is checked, so a short interruption can be missed.
   */
  findStartOfCondition(event: number, holds: (world: World) => boolean): number | null {
    const linearLimit = Math.max(this.firstEvent, event - MAX_LINEAR_SEARCH_EVENTS);
    const earliest = Math.max(this.firstEvent, event - MAX_LOOK_BACK_EVENTS);
    let at = this.#scanBack(event, linearLimit, holds);
    if (at === linearLimit && at > earliest) {
      let holdsFrom = at;
      let start = at - (at % EVENTS_PER_BLOCK);
      while (start > earliest && holds(this.worldAt(start))) {
        holdsFrom = start;
        start -= EVENTS_PER_BLOCK;
      }
      at = this.#scanBack(holdsFrom, Math.max(earliest, holdsFrom - EVENTS_PER_BLOCK), holds);
    }
    return at === earliest && at > 0 ? null : at;
  }

  /** The earliest event from which a condition holds, checked event by event, but no further back than `earliest`. */
  #scanBack(event: number, earliest: number, holds: (world: World) => boolean): number {
    let at = event;
    while (at > earliest && holds(this.worldAt(at - 1))) at--;
    return at;
  }
}
