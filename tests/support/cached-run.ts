import type { RunSource } from '../../src/core/history/run-source.js';
import type { Moment } from '../../src/core/history/moment.js';
import type { Run } from '../../src/core/history/run.js';

/** The first branch of a run with all its moments, for tests that need many of them. */
export class CachedRun implements RunSource {
  readonly #run: Run;
  readonly moments: readonly Moment[];

  constructor(run: Run) {
    this.#run = run;
    const moments = [run.at(0, 0)];
    const { events } = run.branch(0).tip.world;
    while (moments.length <= events) moments.push(run.next(0, moments.at(-1) as Moment));
    this.moments = moments;
  }

  get branches() {
    return this.#run.branches;
  }

  branch(id: number) {
    return this.#run.branch(id);
  }

  at(_: number, events: number): Moment {
    const moment = this.moments[events];
    if (moment === undefined) throw new RangeError(`no event ${events}`);
    return moment;
  }

  atTime(id: number, time: number): Moment {
    return this.#run.atTime(id, time);
  }

  nextAt(id: number, moment: Moment): number {
    return this.#run.nextAt(id, moment);
  }

  next(_: number, { world }: Moment): Moment {
    return this.at(0, world.events + 1);
  }
}
