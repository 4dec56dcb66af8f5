import type { Moment } from '../../core/history/moment.js';
import type { Run } from '../../core/history/run.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import {
  initialExpectationStatuses,
  updateExpectationStatuses,
  type Goal,
  type ExpectationStatuses,
} from './expectation.js';

/** A branch, as far as it has been checked. */
interface TrackedBranch {
  readonly parent: number | null;
  readonly fork: number;
  last: Moment;
  /** The branch's actions when `last` was checked. */
  actions: readonly UserCommandAtEvent[];
  /** The status of the expectations after each event that changed it, starting at the fork. */
  changes: { readonly events: number; readonly statuses: ExpectationStatuses }[];
}

/**
 * The status of a run's expectations at any moment of any branch. Only changes are stored, and a branch continues from
 * its parent's status.
 */
export class ExpectationTracker {
  readonly #run: Run;
  readonly #expectations: readonly Goal[];
  readonly #branches = new Map<number, TrackedBranch>();
  #revision = 0;

  constructor(run: Run, expectations: readonly Goal[]) {
    this.#run = run;
    this.#expectations = expectations;
  }

  /** The status after a number of events of a branch, or at its end if it is shorter. */
  at(id: number, events: number): ExpectationStatuses {
    if (this.#revision !== this.#run.revision) this.#forgetRevertedEvents();
    this.#revision = this.#run.revision;
    const tracked = this.#branches.get(id) ?? this.#startBranch(id);
    const { parent, fork, changes } = tracked;
    if (parent !== null && events < fork) return this.at(parent, events);
    if (tracked.last.world.events < events) this.#trackUntil(id, tracked, events);
    return changes.findLast((change) => change.events <= events)?.statuses ?? [];
  }

  /**
   * Discards each branch's cached statuses from its first changed action onwards. Earlier statuses are kept, so that
   * Undo does not replay the whole run.
   */
  #forgetRevertedEvents(): void {
    const { branches } = this.#run;
    for (const [id, tracked] of this.#branches) {
      const branch = branches.find((one) => one.id === id);
      if (branch?.parent !== tracked.parent || branch.fork !== tracked.fork) {
        this.#branches.delete(id);
        continue;
      }
      const kept = Math.min(
        branch.tip.world.events,
        tracked.actions.find((action, i) => action !== branch.actions[i])?.after ?? Infinity,
        branch.actions.find((action, i) => action !== tracked.actions[i])?.after ?? Infinity,
      );
      if (kept >= tracked.last.world.events) continue;
      tracked.last = this.#run.at(id, kept);
      tracked.changes = tracked.changes.filter(({ events }) => events <= kept);
    }
  }

  #trackUntil(id: number, tracked: TrackedBranch, events: number): void {
    const { tip, actions } = this.#run.branch(id);
    const end = Math.min(events, tip.world.events);
    let { last } = tracked;
    while (last.world.events < end) {
      const statuses = tracked.changes.at(-1)?.statuses ?? [];
      const moment = this.#run.next(id, last);
      const updated = updateExpectationStatuses(this.#expectations, statuses, last, moment);
      last = moment;
      if (updated !== statuses)
        tracked.changes.push({ events: last.world.events, statuses: updated });
    }
    tracked.last = last;
    tracked.actions = [...actions];
  }

  #startBranch(id: number): TrackedBranch {
    const { parent, fork, actions } = this.#run.branch(id);
    const last = this.#run.at(id, fork);
    const statuses =
      parent === null
        ? initialExpectationStatuses(this.#expectations, last)
        : this.at(parent, fork);
    const tracked = {
      parent,
      fork,
      last,
      actions: [...actions],
      changes: [{ events: fork, statuses }],
    };
    this.#branches.set(id, tracked);
    return tracked;
  }
}
