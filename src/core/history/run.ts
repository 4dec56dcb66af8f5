/*
 * The history of a simulation. Because the simulation is deterministic, a branch stores only the user's commands (its
 * actions), its newest moment (its tip) and periodic checkpoints. Any other moment is recomputed by replaying events
 * from the checkpoint before it.
 *
 * A command at the tip extends the branch. A command in the past forks a new branch, which shares the earlier events
 * with its parent. In an imported run, the first branch comes from a recording, and its forks are simulated.
 */
import type { TimedCommand } from '../simulation/command.js';
import { nextEventAt, type Origin } from '../simulation/world.js';
import type { UserCommandAtEvent, Branch, RunSource } from './run-source.js';
import {
  findActionAfter,
  actionsBefore,
  appendMoment,
  restoreBranches,
  saveBranch,
  cloneBranch,
  isScriptedCommandDue,
  findLastCheckpoint,
  branchOwningEvent,
  sortParentsFirst,
  findLastSharedEvent,
  toReadonlyBranch,
  type MutableBranch,
  type SavedBranches,
} from './mutable-branch.js';
import { momentAfterCommand, createFirstMoment, type Moment } from './moment.js';
import { RecentMoments } from './recent-moments.js';
import {
  NO_UNKNOWN_FIELDS,
  type ImportedTraceBranch,
  type PossiblyUnknownField,
} from './imported-trace-branch.js';

/** Everything that must be saved of a run. The rest can be computed. */
export interface RunData {
  readonly origin: Origin;
  /** The branches, with parents before their children. Only the first has no parent. */
  readonly branches: readonly BranchData[];
}

export interface BranchData {
  readonly name: string | null;
  /** The position of its parent in the list. */
  readonly parent: number | null;
  readonly fork: number;
  /** The branch's own actions, excluding those inherited from its parent. */
  readonly actions: readonly UserCommandAtEvent[];
  /** Its length in events, including those shared with its parent. */
  readonly events: number;
}

/**
 * A run as a tree of branches, in which any moment can be reached. The run is defined by its starting point and its
 * commands; checkpoints only make seeking faster.
 */
export class Run implements RunSource {
  readonly origin: Origin;
  /**
   * Called before each change to the actions, the branches or their names. It is not called when playback extends a
   * branch.
   */
  onBeforeEdit: (() => void) | null = null;
  /** The branches by id, with parents before their children. */
  #branches = new Map<number, MutableBranch>();
  #nextId = 0;
  #revision = 0;
  readonly #recording: ImportedTraceBranch | null;
  readonly #recent = new RecentMoments();

  constructor(
    origin: Origin,
    recording: ImportedTraceBranch | null = null,
    first = recording?.first ?? createFirstMoment(origin),
  ) {
    this.origin = origin;
    this.#recording = recording;
    this.#add(null, 0, [], first);
  }

  /** True if the first branch was recorded from a real system. Such a run cannot be saved as data. */
  get isRecorded(): boolean {
    return this.#recording !== null;
  }

  toData(): RunData {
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
    return [...this.#branches.values()].map(toReadonlyBranch);
  }

  branch(id: number): Branch {
    return toReadonlyBranch(this.#get(id));
  }

  /** The moment of a branch after a number of events. Throws a RangeError past its end. */
  at(id: number, events: number): Moment {
    const branch = this.#get(id);
    this.#extendRecorded(branch, ({ world }) => world.events < events);
    const exists = Number.isInteger(events) && events >= 0 && events <= branch.tip.world.events;
    if (!exists) throw new RangeError(`branch ${id} has no event ${events}`);
    const owner = branchOwningEvent(branch, events);
    let moment = findLastCheckpoint(owner, ({ world }) => world.events > events);
    while (moment.world.events < events) moment = this.#nextMoment(branch, moment);
    return moment;
  }

  /** Returns a branch's last moment at or before a time in ms, or its newest moment if it ends earlier. */
  atTime(id: number, time: number): Moment {
    const branch = this.#get(id);
    this.#extendRecorded(branch, ({ world }) => world.time <= time);
    const { tip } = branch;
    if (!(time < tip.world.time)) return tip;
    let owner = branch;
    while (owner.parent !== null && (owner.checkpoints[0] as Moment).world.time > time) {
      owner = owner.parent;
    }
    let moment = findLastCheckpoint(owner, ({ world }) => world.time > time);
    for (;;) {
      const after = this.#nextMoment(branch, moment);
      if (after.world.time > time) return moment;
      moment = after;
    }
  }

  /** The time of a branch's next moment in ms; Infinity if there will be none. */
  nextAt(id: number, moment: Moment): number {
    const branch = this.#get(id);
    const recorded = this.#nextRecordedMoment(branch, moment);
    if (recorded !== null) return recorded === moment ? Infinity : recorded.world.time;
    const { world } = this.#toResumable(branch, moment);
    const due = nextEventAt(world);
    const action = findActionAfter(branch.actions, world.events);
    return action === undefined ? due : Math.max(world.time, Math.min(action.timed.at, due));
  }

  /** Returns the next moment of a branch, and extends the branch if `moment` is its last. */
  next(id: number, moment: Moment): Moment {
    const branch = this.#get(id);
    if (moment.world.events < branch.tip.world.events) return this.#nextMoment(branch, moment);
    this.#extend(branch);
    return branch.tip;
  }

  /** Computes the next moment without extending the branch. */
  peek(id: number, moment: Moment): Moment {
    return this.#nextMoment(this.#get(id), moment);
  }

  /** The fields that a recorded branch does not contain. */
  unknownFieldsOn(id: number): ReadonlySet<PossiblyUnknownField> {
    return this.#recording !== null && this.#isRecorded(this.#get(id))
      ? this.#recording.unknownFields
      : NO_UNKNOWN_FIELDS;
  }

  /** The last possible time of a branch in ms. Only a recorded branch has an end. */
  endTimeOf(id: number): number {
    const branch = this.#get(id);
    return this.#recording !== null && this.#isRecorded(branch) ? this.#recording.end : Infinity;
  }

  /** The time in ms of the first event that two branches don't share. */
  divergenceTime(a: number, b: number): number {
    const last = this.lastSharedMoment(a, b);
    return Math.min(this.nextAt(a, last), this.nextAt(b, last));
  }

  lastSharedMoment(a: number, b: number): Moment {
    const [owner, events] = findLastSharedEvent(this.#get(a), this.#get(b));
    return this.at(owner.id, events);
  }

  /**
   * Executes a user's command and returns the branch that contains it. A command in the past starts a new branch.
   * Scripted commands that are due at this moment, such as an initial bug, run first. From this command on, leaders
   * use the order of sending, even if the run has ignored it so far.
   */
  addAction(id: number, moment: Moment, timed: TimedCommand): Branch {
    this.onBeforeEdit?.();
    const branch = this.#branchToContinue(id, moment);
    while (isScriptedCommandDue(branch.tip)) appendMoment(branch, this.#recent.after(branch.tip));
    const { ignoresSendOrder } = branch.tip.world;
    this.#appendAction(branch, ignoresSendOrder ? { ...timed, usesSendOrder: true } : timed);
    return toReadonlyBranch(branch);
  }

  /** Like `addAction`, but adds exactly this action, and does not first run the scripted commands that are due. */
  addActionInsteadOfScript(id: number, moment: Moment, timed: TimedCommand): Branch {
    this.onBeforeEdit?.();
    const branch = this.#branchToContinue(id, moment);
    this.#appendAction(branch, timed);
    return toReadonlyBranch(branch);
  }

  /** Starts a new branch that shares its first `events` events with branch `id`. */
  fork(id: number, events: number): Branch {
    this.onBeforeEdit?.();
    return toReadonlyBranch(this.#fork(this.#get(id), events));
  }

  /** Discards the part of a branch after `tip`. Does nothing if a child branch forks later than that. */
  truncate(id: number, tip: Moment): void {
    const branch = this.#get(id);
    const { events } = tip.world;
    if (this.branches.some(({ parent, fork }) => parent === id && fork > events)) return;
    this.onBeforeEdit?.();
    branch.actions = actionsBefore(branch.actions, events);
    branch.checkpoints = branch.checkpoints.filter(({ world }) => world.events <= events);
    branch.tip = tip;
    this.#revision++;
  }

  rename(id: number, name: string | null): void {
    const branch = this.#get(id);
    if (branch.name === name) return;
    this.onBeforeEdit?.();
    branch.name = name;
  }

  /**
   * Deletes a branch, but keeps its children. The child that forks last takes over the events before its fork, and
   * becomes the parent of the other children. The first branch cannot be deleted.
   */
  remove(id: number): void {
    const branch = this.#get(id);
    if (branch.parent === null) throw new RangeError('the first branch stays');
    this.onBeforeEdit?.();
    this.#branches.delete(id);
    const children = [...this.#branches.values()].filter(({ parent }) => parent === branch);
    const [heir, ...others] = children.toSorted((a, b) => b.fork - a.fork);
    if (heir === undefined) return;
    const inherited = branch.checkpoints.filter(({ world }) => world.events < heir.fork);
    heir.checkpoints = [...inherited, ...heir.checkpoints];
    // Take the earlier fork, because in a hand-written run a branch can fork earlier than its parent does.
    heir.fork = Math.min(heir.fork, branch.fork);
    heir.parent = branch.parent;
    for (const other of others) other.parent = heir;
    this.#branches = sortParentsFirst(this.#branches.values());
  }

  saveBranches(): SavedBranches {
    return [...this.#branches.values()].map(saveBranch);
  }

  revertTo(saved: SavedBranches): void {
    this.#branches = restoreBranches(saved);
    this.#revision++;
  }

  /** Returns an independent copy of the run, with the current branches or the given saved branches. */
  copy(saved = this.saveBranches()): Run {
    const copy = new Run(this.origin, this.#recording);
    copy.revertTo(saved.map(cloneBranch));
    copy.#nextId = this.#nextId;
    return copy;
  }

  /** Adds a branch that was made in a copy of this run, and returns it. This run must not have been edited since. */
  addBranchFrom(copy: Run, id: number): Branch {
    const made = copy.#get(id);
    const parent = this.#get((made.parent ?? made).id);
    this.onBeforeEdit?.();
    const branch = { ...cloneBranch(made), id: this.#nextId++, parent };
    this.#branches.set(branch.id, branch);
    return toReadonlyBranch(branch);
  }

  /** While this number stays the same, branches only grow, so results about their events can be cached. */
  get revision(): number {
    return this.#revision;
  }

  #get(id: number): MutableBranch {
    const branch = this.#branches.get(id);
    if (branch === undefined) throw new RangeError(`no branch ${id}`);
    return branch;
  }

  #add(
    parent: MutableBranch | null,
    fork: number,
    actions: UserCommandAtEvent[],
    moment: Moment,
  ): MutableBranch {
    const id = this.#nextId++;
    const branch = { id, name: null, parent, fork, actions, tip: moment, checkpoints: [moment] };
    this.#branches.set(id, branch);
    return branch;
  }

  /**
   * Returns the branch to extend from a moment: the same branch if the moment is its last, otherwise a new fork. A
   * recorded branch is always forked.
   */
  #branchToContinue(id: number, { world: { events } }: Moment): MutableBranch {
    const branch = this.#get(id);
    if (events >= branch.tip.world.events && !this.#isRecorded(branch)) return branch;
    return this.#fork(branchOwningEvent(branch, events), events);
  }

  /** Starts a branch after a number of events. */
  #fork(from: MutableBranch, events: number): MutableBranch {
    const shared = this.at(from.id, events);
    const moment = this.#toResumable(from, shared, shared.world.time);
    return this.#add(from, events, actionsBefore(from.actions, events), moment);
  }

  /** The next moment of a branch: recorded, caused by a saved command, or simulated. */
  #nextMoment(branch: MutableBranch, moment: Moment): Moment {
    return (
      this.#nextRecordedMoment(branch, moment) ??
      this.#recent.after(
        this.#toResumable(branch, moment),
        findActionAfter(branch.actions, moment.world.events),
      )
    );
  }

  /**
   * Returns the next recorded moment, or `moment` itself at the end of the recording. Returns null if the next moment
   * must be simulated.
   */
  #nextRecordedMoment(branch: MutableBranch, moment: Moment): Moment | null {
    const { events } = moment.world;
    if (this.#recording === null || !this.#isRecorded(branchOwningEvent(branch, events + 1)))
      return null;
    return this.#recording.after(moment) ?? moment;
  }

  /** Extends a recorded branch while its last moment is too early. */
  #extendRecorded(branch: MutableBranch, isEarly: (tip: Moment) => boolean): void {
    if (!this.#isRecorded(branch)) return;
    while (isEarly(branch.tip)) {
      const { tip } = branch;
      this.#extend(branch);
      if (branch.tip === tip) return;
    }
  }

  /**
   * Converts a recorded moment so that the simulation can continue at `at` (in ms), which defaults to the time of the
   * next action. Simulated moments are returned unchanged.
   */
  #toResumable(branch: MutableBranch, moment: Moment, at?: number): Moment {
    const { events, time } = moment.world;
    if (this.#recording === null || !this.#isRecorded(branchOwningEvent(branch, events)))
      return moment;
    const start = at ?? findActionAfter(branch.actions, events)?.timed.at ?? time;
    return this.#recording.toResumable(moment, Math.max(time, start));
  }

  /**
   * Starts the timers of a branch that forks from a recording. They start at the time of its first action, so that none
   * expires earlier.
   */
  #resumeAt(branch: MutableBranch, at: number): void {
    const recorded = this.at(branch.id, branch.fork);
    const due = nextEventAt(this.#toResumable(branch, recorded, at).world);
    branch.tip = this.#toResumable(branch, recorded, Math.min(at, due));
    branch.checkpoints = branch.checkpoints.with(0, branch.tip);
  }

  #isRecorded({ parent }: MutableBranch): boolean {
    return this.#recording !== null && parent === null;
  }

  #appendAction(branch: MutableBranch, timed: TimedCommand): void {
    const after = branch.tip.world.events;
    if (this.#isRecorded(branchOwningEvent(branch, after)))
      this.#resumeAt(branch, Math.floor(timed.at));
    const tip = momentAfterCommand(branch.tip, timed);
    // Saves the actual time, because a command's time is clamped to the interval between two events.
    branch.actions.push({ after, timed: { ...timed, at: tip.world.time } });
    appendMoment(branch, tip);
  }

  /** Extends a branch by one event, recorded or simulated. */
  #extend(branch: MutableBranch): void {
    appendMoment(
      branch,
      this.#nextRecordedMoment(branch, branch.tip) ?? this.#recent.after(branch.tip),
    );
  }
}
