import { runGeneratorToEnd } from '../util/progress-generators.js';
import type { UserCommandAtEvent } from './run-source.js';
import type { SavedPlaybackPosition } from './saved-playback-position.js';
import { RUN_FILE_LIMITS } from './run-file-limits.js';
import type { Moment } from './moment.js';
import { Run, type BranchData, type RunData } from './run.js';

/** A position in a saved run: its time in ms, and the number of events before it. */
interface SavedPosition {
  readonly time: number;
  readonly events: number;
}

/** A position that the replay reaches after a different number of events than `saved`. */
export interface ReplayEventCountMismatch extends SavedPosition {
  readonly saved: number;
}

interface ReplayedBranch {
  /** The branch's id in the run. */
  readonly id: number;
  /** All saved actions that lead to this branch's end, at the same indexes as the replayed branch's actions. */
  readonly saved: readonly UserCommandAtEvent[];
}

/**
 * Replays a saved run. Each saved action is placed by its time, because another release can send other messages and
 * then counts events differently. The saved number of events only decides between events in the same ms.
 */
export class SavedRunReplayer {
  readonly run: Run;
  readonly #branches: ReplayedBranch[] = [];
  #difference: ReplayEventCountMismatch | null = null;
  #expectedEvents = 0;
  #playedEvents = 0;
  readonly #maxEvents: number;

  /** Takes a newly created run to replay into, and the maximum number of events to play. */
  constructor(run: Run, maxEvents: number = RUN_FILE_LIMITS.events) {
    this.run = run;
    this.#maxEvents = maxEvents;
  }

  /** Replays everything at once. Throws a RangeError if there is no branch or the run is too long. */
  static of({ origin, branches }: RunData): SavedRunReplayer {
    const replay = new SavedRunReplayer(new Run(origin));
    runGeneratorToEnd(replay.play(branches));
    return replay;
  }

  /** The first position at which the event count differs from the saved run's, or null. */
  get difference(): ReplayEventCountMismatch | null {
    return this.#difference;
  }

  get playedEvents(): number {
    return this.#playedEvents;
  }

  /** Replays the branches event by event; yields the progress from 0 to 1. */
  *play(branches: readonly BranchData[]): Generator<number, void> {
    if (branches.length === 0) throw new RangeError('a run has a branch at least');
    const [, ...others] = branches;
    for (const { events, fork } of this.run.isRecorded ? others : branches)
      this.#expectedEvents += events - fork;
    for (const branch of branches) {
      const replayed = yield* this.#startBranch(branch);
      this.#branches.push(yield* this.#replayActions(replayed, branch));
    }
  }

  /** Finds the moment of the saved view by its time, or by its event count if the time is 0. */
  *findViewMoment({ branch, time, events }: SavedPlaybackPosition): Generator<number, Moment> {
    const replayed = this.#branch(branch);
    const moment =
      time === 0
        ? this.#momentAfterEvents(replayed, events)
        : yield* this.#findMoment(replayed, { time: Math.floor(time), events });
    if (events > 0) this.#recordDifference(time, moment, events);
    return moment;
  }

  /** Starts a branch where it left its parent: at the time of its first action. */
  *#startBranch(branch: BranchData): Generator<number, ReplayedBranch> {
    const { name, parent, fork } = branch;
    const [first] = branch.actions;
    const { run } = this;
    let started: ReplayedBranch = { id: 0, saved: [] };
    if (parent !== null) {
      const from = this.#branch(parent);
      const { world } =
        first === undefined
          ? this.#momentAfterEvents(from, fork)
          : yield* this.#findMoment(from, { time: first.timed.at, events: fork });
      const { id, actions } = run.fork(from.id, world.events);
      started = { id, saved: from.saved.slice(0, actions.length) };
    } else if (this.#branches.length > 0) throw new RangeError('only the first has no parent');
    run.rename(started.id, name);
    return started;
  }

  /** Carries out a branch's actions, and continues to its end. */
  *#replayActions(
    { id, saved }: ReplayedBranch,
    { parent, actions, events }: BranchData,
  ): Generator<number, ReplayedBranch> {
    const { run } = this;
    let shift = this.#shiftOf({ id, saved }, saved.length);
    for (const action of actions) {
      const { at: time } = action.timed;
      const target = { time, events: action.after + shift };
      const moment = yield* this.#advanceTo(id, run.branch(id).tip, target);
      run.addActionInsteadOfScript(id, moment, action.timed);
      this.#recordDifference(time, moment, action.after);
      shift = moment.world.events - action.after;
      yield this.#countEvent();
    }
    const replayed = { id, saved: [...saved, ...actions] };
    // Do not advance the recorded branch to its end, because its events are processed on demand.
    if (run.isRecorded && parent === null) return replayed;
    const end = events + shift;
    const { tip } = run.branch(id);
    const last = yield* this.#advanceTo(id, tip, { time: Infinity, events: end }, end);
    if (last.world.events < end) this.#recordDifference(last.world.time, last, events);
    return replayed;
  }

  /** The moment of a branch at a saved position. */
  *#findMoment(replayed: ReplayedBranch, target: SavedPosition): Generator<number, Moment> {
    const { run } = this;
    const { id, saved } = replayed;
    const { actions } = run.branch(id);
    const actionsDone = saved.findLastIndex((action) => isBefore(positionOf(action), target)) + 1;
    const before = run.atTime(id, target.time - 1).world.events;
    const minEvents = (actions[actionsDone - 1]?.after ?? -1) + 1;
    const events = target.events + this.#shiftOf(replayed, actionsDone);
    const maxEvents = actions[actionsDone]?.after ?? Infinity;
    const from = run.at(id, Math.max(before, minEvents));
    return yield* this.#advanceTo(id, from, { ...target, events }, maxEvents);
  }

  /** The moment of a branch that corresponds to a saved number of events. */
  #momentAfterEvents(replayed: ReplayedBranch, events: number): Moment {
    const { id, saved } = replayed;
    const { actions, tip } = this.run.branch(id);
    const actionsDone = saved.findLastIndex(({ after }) => after < events) + 1;
    const maxEvents = actions[actionsDone]?.after ?? tip.world.events;
    const shifted = events + this.#shiftOf(replayed, actionsDone);
    return this.run.at(id, Math.max(0, Math.min(shifted, maxEvents)));
  }

  /** Advances a branch from moment `from` to position `to`. Stops earlier if the event count reaches `maxEvents`. */
  *#advanceTo(
    id: number,
    from: Moment,
    to: SavedPosition,
    maxEvents = Infinity,
  ): Generator<number, Moment> {
    const { run } = this;
    const existingEvents = run.branch(id).tip.world.events;
    for (let moment = from; ;) {
      const { events } = moment.world;
      const due = run.nextAt(id, moment);
      const isThere = due > to.time || (due === to.time && events >= to.events);
      if (isThere || due === Infinity || events >= maxEvents) return moment;
      moment = run.next(id, moment);
      if (events >= existingEvents) yield this.#countEvent();
    }
  }

  /**
   * Returns the offset between replayed and saved event numbers at the last completed action. For example, it is 2 if
   * an action saved after event 10 was replayed after event 12. It is 0 before the first action.
   */
  #shiftOf({ id, saved }: ReplayedBranch, actionsDone: number): number {
    const before = saved[actionsDone - 1];
    return before === undefined
      ? 0
      : this.run.branch(id).actions[actionsDone - 1]!.after - before.after;
  }

  #recordDifference(time: number, { world: { events } }: Moment, saved: number): void {
    if (events !== saved) this.#difference ??= { time, events, saved };
  }

  /**
   * Counts a replayed event and returns the progress from 0 to 1. Throws if the event limit is exceeded, which can
   * happen when a saved time lies far ahead.
   */
  #countEvent(): number {
    if (++this.#playedEvents > this.#maxEvents)
      throw new RangeError(`more than ${this.#maxEvents} events`);
    return Math.min(1, this.#playedEvents / this.#expectedEvents);
  }

  #branch(position: number): ReplayedBranch {
    const replayed = this.#branches[position];
    if (replayed === undefined) throw new RangeError(`no branch ${position} before this one`);
    return replayed;
  }
}

const positionOf = ({ after, timed }: UserCommandAtEvent): SavedPosition => ({
  time: timed.at,
  events: after,
});

const isBefore = (a: SavedPosition, b: SavedPosition) =>
  a.time < b.time || (a.time === b.time && a.events < b.events);
