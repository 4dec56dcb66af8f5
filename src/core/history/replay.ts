import { atOnce } from '../util/run-to-end.js';
import type { Action } from './run-source.js';
import { bounds, type View } from './run-schema.js';
import type { Moment } from './moment.js';
import { Run, type BranchData, type RunData } from './run.js';

/** A position in a saved run: its time in ms, and the number of events before it. */
interface Place {
  readonly time: number;
  readonly events: number;
}

/** A position that the replay reaches after a different number of events than `saved`. */
export interface Difference extends Place {
  readonly saved: number;
}

interface Played {
  /** Its number in the run. */
  readonly id: number;
  /** All saved actions that lead to it. The run's actions have the same positions. */
  readonly saved: readonly Action[];
}

/**
 * Replays a saved run. Each saved action is placed by its time, because another release can send other messages and
 * then counts events differently. The saved number of events only decides between events in the same ms.
 */
export class Replay {
  readonly run: Run;
  readonly #branches: Played[] = [];
  #difference: Difference | null = null;
  #all = 0;
  #played = 0;
  readonly #most: number;

  /** Continues a run that has only begun, up to a limit of events. */
  constructor(run: Run, most: number = bounds.events) {
    this.run = run;
    this.#most = most;
  }

  /** Replays everything at once. Throws a RangeError if there is no branch or the run is too long. */
  static of({ origin, branches }: RunData): Replay {
    const replay = new Replay(new Run(origin));
    atOnce(replay.play(branches));
    return replay;
  }

  /** The first known difference from the saved run, by the number of events; null if there is none. */
  get difference(): Difference | null {
    return this.#difference;
  }

  get played(): number {
    return this.#played;
  }

  /** Replays the branches event by event; yields the progress from 0 to 1. */
  *play(branches: readonly BranchData[]): Generator<number, void> {
    if (branches.length === 0) throw new RangeError('a run has a branch at least');
    const [, ...others] = branches;
    for (const { events, fork } of this.run.isSeen ? others : branches) this.#all += events - fork;
    for (const branch of branches) {
      const played = yield* this.#begin(branch);
      this.#branches.push(yield* this.#act(played, branch));
    }
  }

  /** The moment of the saved view. Without a time, the number of events decides. */
  *look({ branch, time, events }: View): Generator<number, Moment> {
    const played = this.#branch(branch);
    const moment =
      time === 0
        ? this.#after(played, events)
        : yield* this.#find(played, { time: Math.floor(time), events });
    if (events > 0) this.#compare(time, moment, events);
    return moment;
  }

  /** Starts a branch where it left its parent: at the time of its first action. */
  *#begin({ name, parent, fork, actions: [first] }: BranchData): Generator<number, Played> {
    const { run } = this;
    let begun: Played = { id: 0, saved: [] };
    if (parent !== null) {
      const from = this.#branch(parent);
      const { world } =
        first === undefined
          ? this.#after(from, fork)
          : yield* this.#find(from, { time: first.timed.at, events: fork });
      const { id, actions } = run.fork(from.id, world.events);
      begun = { id, saved: from.saved.slice(0, actions.length) };
    } else if (this.#branches.length > 0) throw new RangeError('only the first has no parent');
    run.rename(begun.id, name);
    return begun;
  }

  /** Carries out a branch's actions, and continues to its end. */
  *#act({ id, saved }: Played, { parent, actions, events }: BranchData): Generator<number, Played> {
    const { run } = this;
    let shift = this.#shiftOf({ id, saved }, saved.length);
    for (const action of actions) {
      const { at: time } = action.timed;
      const place = { time, events: action.after + shift };
      const moment = yield* this.#walk(id, run.branch(id).tip, place);
      run.actInstead(id, moment, action.timed);
      this.#compare(time, moment, action.after);
      shift = moment.world.events - action.after;
      yield this.#grown();
    }
    const played = { id, saved: [...saved, ...actions] };
    // Recorded events are processed when they are needed.
    if (run.isSeen && parent === null) return played;
    const end = events + shift;
    const last = yield* this.#walk(id, run.branch(id).tip, { time: Infinity, events: end }, end);
    if (last.world.events < end) this.#compare(last.world.time, last, events);
    return played;
  }

  /** The moment of a branch at a saved position. */
  *#find(played: Played, place: Place): Generator<number, Moment> {
    const { run } = this;
    const { id, saved } = played;
    const { actions } = run.branch(id);
    const done = saved.findLastIndex((action) => isBefore(placeOf(action), place)) + 1;
    const before = run.atTime(id, place.time - 1).world.events;
    const least = (actions[done - 1]?.after ?? -1) + 1;
    const events = place.events + this.#shiftOf(played, done);
    const most = actions[done]?.after ?? Infinity;
    return yield* this.#walk(id, run.at(id, Math.max(before, least)), { ...place, events }, most);
  }

  /** The moment of a branch that corresponds to a saved number of events. */
  #after(played: Played, events: number): Moment {
    const { id, saved } = played;
    const { actions, tip } = this.run.branch(id);
    const done = saved.findLastIndex(({ after }) => after < events) + 1;
    const most = actions[done]?.after ?? tip.world.events;
    return this.run.at(id, Math.max(0, Math.min(events + this.#shiftOf(played, done), most)));
  }

  /** Advances from a moment to a position, or up to an event. */
  *#walk(id: number, from: Moment, to: Place, most = Infinity): Generator<number, Moment> {
    const { run } = this;
    const known = run.branch(id).tip.world.events;
    for (let moment = from; ;) {
      const { events } = moment.world;
      const due = run.nextAt(id, moment);
      const isThere = due > to.time || (due === to.time && events >= to.events);
      if (isThere || due === Infinity || events >= most) return moment;
      moment = run.next(id, moment);
      if (events >= known) yield this.#grown();
    }
  }

  /** The number of events by which an action came later than when it was saved; 0 before the first. */
  #shiftOf({ id, saved }: Played, done: number): number {
    const before = saved[done - 1];
    return before === undefined ? 0 : this.run.branch(id).actions[done - 1]!.after - before.after;
  }

  #compare(time: number, { world: { events } }: Moment, saved: number): void {
    if (events !== saved) this.#difference ??= { time, events, saved };
  }

  /** Counts an event, because saved times can lead past the limit. Returns the progress. */
  #grown(): number {
    if (++this.#played > this.#most) throw new RangeError(`more than ${this.#most} events`);
    return Math.min(1, this.#played / this.#all);
  }

  #branch(position: number): Played {
    const played = this.#branches[position];
    if (played === undefined) throw new RangeError(`no branch ${position} before this one`);
    return played;
  }
}

const placeOf = ({ after, timed }: Action): Place => ({ time: timed.at, events: after });

const isBefore = (a: Place, b: Place) =>
  a.time < b.time || (a.time === b.time && a.events < b.events);
