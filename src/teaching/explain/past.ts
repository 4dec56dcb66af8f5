import type { World } from '../../core/simulation/world.js';
import type { Chronicle } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';

export const LOOK_BACK = 32_768;
/** Further back, only the first moment of each block is checked. */
const CLOSELY = 1024;

/** The events of a block are replayed and cached together. */
const STRETCH = 128;

/** Random access to the worlds of a branch. It caches what it replays, so it is made for one query and then dropped. */
export class Past {
  readonly #run: Chronicle;
  readonly #branch: number;
  readonly begin: number;
  readonly #end: number;
  /** The moments replayed so far, by the first event of their block. */
  readonly #known = new Map<number, Moment[]>();

  constructor(run: Chronicle, branch: number) {
    this.#run = run;
    this.#branch = branch;
    this.begin = run.at(branch, 0).world.events;
    this.#end = run.branch(branch).tip.world.events;
  }

  /** The world after a number of events. Throws a RangeError if it is not available. */
  at(events: number): World {
    if (events < this.begin || events > this.#end) {
      throw new RangeError(`events ${this.begin} to ${this.#end} are known, not ${events}`);
    }
    const stretch = Math.max(this.begin, events - (events % STRETCH));
    let moments = this.#known.get(stretch);
    if (moments === undefined) {
      moments = [this.#run.at(this.#branch, stretch)];
      this.#known.set(stretch, moments);
    }
    while (moments.length <= events - stretch) {
      moments.push(this.#run.next(this.#branch, moments.at(-1) as Moment));
    }
    return (moments[events - stretch] as Moment).world;
  }

  /**
   * The event since which a condition has held without interruption until the given event: 0 if it held from the
   * start, null if it began before the searched part. Far back, interruptions shorter than a block can be missed.
   */
  since(event: number, holds: (world: World) => boolean): number | null {
    const closely = Math.max(this.begin, event - CLOSELY);
    const furthest = Math.max(this.begin, event - LOOK_BACK);
    let at = this.#back(event, closely, holds);
    if (at === closely && at > furthest) {
      let known = at;
      for (let start = at - (at % STRETCH); start > furthest && holds(this.at(start));) {
        known = start;
        start -= STRETCH;
      }
      at = this.#back(known, Math.max(furthest, known - STRETCH), holds);
    }
    return at === furthest && at > 0 ? null : at;
  }

  /** The earliest event from which a condition holds, checked event by event, but no further back than `furthest`. */
  #back(event: number, furthest: number, holds: (world: World) => boolean): number {
    let at = event;
    while (at > furthest && holds(this.at(at - 1))) at--;
    return at;
  }
}
