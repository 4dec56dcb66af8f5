import type { Timed } from '../simulation/command.js';
import { nextEventAt, type Origin } from '../simulation/world.js';
import type { Action, Branch, Chronicle } from './run-source.js';
import {
  actionAfter,
  before,
  grow,
  isScriptDue,
  lastKept,
  ownerOf,
  parentsFirst,
  replay,
  sharedBy,
  view,
  type Growing,
} from './append-moment.js';
import { act, begin, next, type Moment } from './moment.js';
import { ALL_TOLD, type Past, type Told } from './recorded-past.js';

/** Everything that must be saved of a run. The rest can be computed. */
export interface RunData {
  readonly origin: Origin;
  /** Only the first has no parent. Parents come before their children. */
  readonly branches: readonly BranchData[];
}

export interface BranchData {
  readonly name: string | null;
  /** The position of its parent in the list. */
  readonly parent: number | null;
  readonly fork: number;
  /** Without its parent's actions. */
  readonly actions: readonly Action[];
  /** Its length in events, including those shared with its parent. */
  readonly events: number;
}

/**
 * A run as a tree of branches, in which any moment can be reached. The run is defined by its starting point and its
 * commands; checkpoints only make seeking faster.
 */
export class Run implements Chronicle {
  readonly origin: Origin;
  /** Parents come before their children. */
  #branches = new Map<number, Growing>();
  readonly #deleted = new Map<number, Growing>();
  #nextId = 0;
  readonly #past: Past | null;

  constructor(origin: Origin, past: Past | null = null) {
    this.origin = origin;
    this.#past = past;
    this.#add(null, 0, [], past?.first ?? begin(origin));
  }

  /** True if the first branch was recorded from a real system. Such a run cannot be saved as data. */
  get isSeen(): boolean {
    return this.#past !== null;
  }

  data(): RunData {
    const branches = [...this.#branches.values()];
    return {
      origin: this.origin,
      branches: branches.map(({ name, parent, fork, actions, tip }) => ({
        name,
        parent: parent === null ? null : branches.indexOf(parent),
        fork,
        actions: actions.filter(({ after }) => after >= fork),
        events: tip.world.events,
      })),
    };
  }

  get branches(): readonly Branch[] {
    return [...this.#branches.values()].map(view);
  }

  branch(id: number): Branch {
    return view(this.#get(id));
  }

  /** The moment of a branch after a number of events. Throws a RangeError past its end. */
  at(id: number, events: number): Moment {
    const branch = this.#get(id);
    this.#see(branch, ({ world }) => world.events < events);
    if (!(Number.isInteger(events) && events >= 0 && events <= branch.tip.world.events)) {
      throw new RangeError(`branch ${id} has no event ${events}`);
    }
    const owner = ownerOf(branch, events);
    let moment = lastKept(owner, ({ world }) => world.events > events);
    while (moment.world.events < events) moment = this.#after(branch, moment);
    return moment;
  }

  /** The last moment of a branch at a time in ms; the newest one if the branch is shorter. */
  atTime(id: number, time: number): Moment {
    const branch = this.#get(id);
    this.#see(branch, ({ world }) => world.time <= time);
    const { tip } = branch;
    if (!(time < tip.world.time)) return tip;
    let owner = branch;
    while (owner.parent !== null && (owner.kept[0] as Moment).world.time > time) {
      owner = owner.parent;
    }
    let moment = lastKept(owner, ({ world }) => world.time > time);
    for (;;) {
      const after = this.#after(branch, moment);
      if (after.world.time > time) return moment;
      moment = after;
    }
  }

  /** The time of a branch's next moment in ms; Infinity if there will be none. */
  nextAt(id: number, moment: Moment): number {
    const branch = this.#get(id);
    const seen = this.#seenAfter(branch, moment);
    if (seen !== null) return seen === moment ? Infinity : seen.world.time;
    const { world } = this.#awake(branch, moment);
    const due = nextEventAt(world);
    const action = actionAfter(branch.actions, world.events);
    return action === undefined ? due : Math.max(world.time, Math.min(action.timed.at, due));
  }

  /** The next moment of a branch. At its end, the branch grows. */
  next(id: number, moment: Moment): Moment {
    const branch = this.#get(id);
    if (moment.world.events < branch.tip.world.events) return this.#after(branch, moment);
    this.#goOn(branch);
    return branch.tip;
  }

  /** The next moment without user commands. The branch does not grow. */
  peek(id: number, moment: Moment): Moment {
    return this.#after(this.#get(id), moment);
  }

  /** The fields that a recorded branch does not contain. */
  untoldOn(id: number): ReadonlySet<Told> {
    return this.#past !== null && this.#isSeen(this.#get(id)) ? this.#past.untold : ALL_TOLD;
  }

  /** The last possible time of a branch in ms. Only a recorded branch has an end. */
  endOf(id: number): number {
    const branch = this.#get(id);
    return this.#past !== null && this.#isSeen(branch) ? this.#past.end : Infinity;
  }

  /** The time in ms of the first event that two branches don't share. */
  partsAt(a: number, b: number): number {
    const last = this.parting(a, b);
    return Math.min(this.nextAt(a, last), this.nextAt(b, last));
  }

  parting(a: number, b: number): Moment {
    const [on, events] = sharedBy(this.#get(a), this.#get(b));
    return this.at(on.id, events);
  }

  /**
   * Carries out a user's command, after all script commands at the time of this moment, such as a bug that is there
   * from the start. In the past, this starts a new branch. Returns the current branch.
   */
  act(id: number, moment: Moment, timed: Timed): Branch {
    const branch = this.#from(id, moment);
    while (isScriptDue(branch.tip)) grow(branch, next(branch.tip));
    this.#act(branch, timed);
    return view(branch);
  }

  /** The same, in place of the script's commands from this time on. */
  actInstead(id: number, moment: Moment, timed: Timed): Branch {
    const branch = this.#from(id, moment);
    this.#act(branch, timed);
    return view(branch);
  }

  /** Starts a branch that shares this number of events. */
  fork(id: number, events: number): Branch {
    return view(this.#fork(this.#get(id), events));
  }

  rename(id: number, name: string | null): void {
    this.#get(id).name = name;
  }

  /**
   * Deletes a branch. Its children stay: the one that shares most with it inherits the shared part. The first branch
   * cannot be deleted.
   */
  remove(id: number): void {
    const branch = this.#get(id);
    if (branch.parent === null) throw new RangeError('the first branch stays');
    this.#branches.delete(id);
    this.#deleted.set(id, branch);
    const grown = [...this.#branches.values()].filter(({ parent }) => parent === branch);
    const [heir, ...others] = grown.toSorted((a, b) => b.fork - a.fork);
    if (heir === undefined) return;
    heir.kept.unshift(...branch.kept.filter(({ world }) => world.events < heir.fork));
    // In a hand-written run, a branch can leave before its parent begins.
    heir.fork = Math.min(heir.fork, branch.fork);
    heir.parent = branch.parent;
    for (const other of others) other.parent = heir;
    this.#branches = parentsFirst(this.#branches.values());
  }

  /** Brings a deleted branch back, with those that it came from. Its former children keep the inherited part. */
  restore(id: number): void {
    const branch = this.#deleted.get(id);
    if (branch === undefined) return;
    this.#deleted.delete(id);
    this.#branches.set(id, branch);
    if (branch.parent !== null) this.restore(branch.parent.id);
    this.#branches = parentsFirst(this.#branches.values());
  }

  #get(id: number): Growing {
    const branch = this.#branches.get(id);
    if (branch === undefined) throw new RangeError(`no branch ${id}`);
    return branch;
  }

  #add(parent: Growing | null, fork: number, actions: Action[], moment: Moment): Growing {
    const branch = {
      id: this.#nextId++,
      name: null,
      parent,
      fork,
      actions,
      tip: moment,
      kept: [moment],
    };
    this.#branches.set(branch.id, branch);
    return branch;
  }

  /**
   * The branch that continues from a moment: the same one at its end, otherwise a new one. A recorded branch never
   * continues.
   */
  #from(id: number, { world: { events } }: Moment): Growing {
    const branch = this.#get(id);
    if (events >= branch.tip.world.events && !this.#isSeen(branch)) return branch;
    return this.#fork(ownerOf(branch, events), events);
  }

  /** Starts a branch after a number of events. */
  #fork(from: Growing, events: number): Growing {
    const moment = this.#awake(from, this.at(from.id, events));
    return this.#add(from, events, before(from.actions, events), moment);
  }

  /** The next moment of a branch: recorded, caused by a saved command, or simulated. */
  #after(branch: Growing, moment: Moment): Moment {
    return this.#seenAfter(branch, moment) ?? replay(this.#awake(branch, moment), branch.actions);
  }

  /** The next recorded moment, or the same one at the end; null on simulated branches. */
  #seenAfter(branch: Growing, moment: Moment): Moment | null {
    const { events } = moment.world;
    if (this.#past === null || !this.#isSeen(ownerOf(branch, events + 1))) return null;
    return this.#past.after(moment) ?? moment;
  }

  /** Extends a recorded branch while its last moment is too early. */
  #see(branch: Growing, isEarly: (tip: Moment) => boolean): void {
    if (!this.#isSeen(branch)) return;
    while (isEarly(branch.tip)) {
      const { tip } = branch;
      this.#goOn(branch);
      if (branch.tip === tip) return;
    }
  }

  /** A moment from which the simulation can continue. */
  #awake(branch: Growing, moment: Moment): Moment {
    return this.#past !== null && this.#isSeen(ownerOf(branch, moment.world.events))
      ? this.#past.awaken(moment)
      : moment;
  }

  #isSeen({ parent }: Growing): boolean {
    return this.#past !== null && parent === null;
  }

  #act(branch: Growing, timed: Timed): void {
    const after = branch.tip.world.events;
    const tip = act(branch.tip, timed);
    // Saves the actual time, because a command's time is clamped to the interval between two events.
    branch.actions.push({ after, timed: { at: tip.world.time, command: timed.command } });
    grow(branch, tip);
  }

  /** Extends a branch by one event, recorded or simulated. */
  #goOn(branch: Growing): void {
    grow(branch, this.#seenAfter(branch, branch.tip) ?? next(branch.tip));
  }
}
