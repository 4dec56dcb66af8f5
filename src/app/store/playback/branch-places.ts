/*
 * Remembers where each branch was left. For example, a lecturer at 2,421 ms goes back to 742 ms and acts differently. The
 * first branch then reopens at 2,421 ms, because going back was only the way to the question.
 */
import type { RunSource } from '../../../core/history/run-source.js';
import type { Playhead } from '../state/playhead.js';

/** A playhead without its moment, which Undo may discard. */
type Place = Pick<Playhead, 'time' | 'spanLength' | 'stopNumber'> & { readonly events: number };

export class BranchPlaces {
  readonly #places = new WeakMap<RunSource, Map<number, Place>>();

  /** Keeps the furthest position. Going back to the start begins a new pass, so it forgets the earlier one. */
  visit(source: RunSource, branch: number, playhead: Playhead): void {
    const { events } = playhead.moment.world;
    const furthest = this.#places.get(source)?.get(branch)?.events ?? 0;
    if (events === 0 || events >= furthest) this.leave(source, branch, playhead);
  }

  leave(
    source: RunSource,
    branch: number,
    { moment, time, spanLength, stopNumber }: Playhead,
  ): void {
    const places = this.#places.get(source) ?? new Map<number, Place>();
    places.set(branch, {
      events: moment.world.events,
      time,
      stopNumber,
      ...(spanLength && { spanLength }),
    });
    this.#places.set(source, places);
  }

  /** Returns the playhead at which a branch was left. If that is unknown or was undone, it returns the branch's end. */
  playheadOf(source: RunSource, branch: number): Playhead {
    const { tip } = source.branch(branch);
    const { events = Infinity, time = 0, ...step } = this.#places.get(source)?.get(branch) ?? {};
    const moment = events <= tip.world.events ? source.at(branch, events) : null;
    return moment !== null && moment.world.time <= time && time <= source.nextAt(branch, moment)
      ? { ...step, moment, time }
      : { moment: tip, time: tip.world.time };
  }
}
