import { firstWhere } from '../util/binary-search.js';
import type { Action, Branch } from './run-source.js';
import { act, next, type Moment } from './moment.js';

/**
 * A seek replays the events since the last checkpoint. More checkpoints make it faster and take more memory; `npm run
 * bench -- history` has a limit for each.
 */
const EVERY = 96;

/**
 * A checkpoint contains a list of the messages in flight. With thousands of messages, checkpoints are made less often,
 * so that these lists don't outgrow the run.
 */
const MESSAGES_PER_EVENT = 16;

/** A branch as `Run` stores it. Other code gets a read-only `Branch`. */
export interface Growing {
  readonly id: number;
  name: string | null;
  parent: Growing | null;
  fork: number;
  readonly actions: Action[];
  tip: Moment;
  /**
   * The moment at the fork, then one every `EVENTS_PER_CHECKPOINT` events. A cache: all of them could be computed
   * again.
   */
  readonly kept: Moment[];
}

export function grow(branch: Growing, tip: Moment): void {
  if (tip === branch.tip) return;
  branch.tip = tip;
  const { events, exchanges } = tip.world;
  const since = events - (branch.kept[branch.kept.length - 1] as Moment).world.events;
  if (since >= Math.max(EVERY, exchanges.length / MESSAGES_PER_EVENT)) branch.kept.push(tip);
}

export function view({ id, name, parent, fork, actions, tip, kept }: Growing): Branch {
  const { world } = kept[0] as Moment;
  const forkAt = parent === null ? 0 : (actionAfter(actions, fork)?.timed.at ?? world.time);
  return { id, name, parent: parent?.id ?? null, fork, forkAt, actions, tip };
}

export function parentsFirst(branches: Iterable<Growing>): Map<number, Growing> {
  const ordered = new Map<number, Growing>();
  const put = (branch: Growing) => {
    if (branch.parent !== null) put(branch.parent);
    ordered.set(branch.id, branch);
  };
  for (const branch of branches) put(branch);
  return ordered;
}

/** True if the script has another command at this moment's time. Those come first. */
export function isScriptDue({ world: { agenda, time } }: Moment): boolean {
  return agenda[0] !== undefined && agenda[0].at <= time;
}

/** The actions among the first `events` events. */
export function before(actions: readonly Action[], events: number): Action[] {
  return actions.filter(({ after }) => after < events);
}

/** The branch that has the checkpoints around an event: this one or an ancestor. */
export function ownerOf(branch: Growing, events: number): Growing {
  let owner = branch;
  while (owner.parent !== null && events <= owner.fork) owner = owner.parent;
  return owner;
}

/** The last checkpoint that is not too late. The first one always counts. */
export function lastKept({ kept }: Growing, isTooLate: (moment: Moment) => boolean): Moment {
  return kept[firstWhere(1, kept.length, (at) => isTooLate(kept[at] as Moment)) - 1] as Moment;
}

/** A branch with the last moment that two branches share, and the number of events before it. */
export function sharedBy(a: Growing, b: Growing): readonly [on: Growing, events: number] {
  const shared = new Map<Growing, number>();
  let events = Infinity;
  for (let one: Growing | null = a; one !== null; one = one.parent) {
    shared.set(one, Math.min(events, one.tip.world.events));
    events = Math.min(events, one.fork);
  }
  let other = b;
  let most = other.tip.world.events;
  for (; !shared.has(other) && other.parent !== null; other = other.parent) {
    most = Math.min(most, other.fork);
  }
  return [other, Math.min(most, shared.get(other) ?? 0)];
}

/** Computes the next moment again, with the user's action at that point if there was one. */
export function replay(moment: Moment, actions: readonly Action[]): Moment {
  const action = actionAfter(actions, moment.world.events);
  return action === undefined ? next(moment) : act(moment, action.timed);
}

/** The action that came directly after a number of events, if there was one. */
export function actionAfter(actions: readonly Action[], events: number): Action | undefined {
  const at = firstWhere(0, actions.length, (i) => (actions[i] as Action).after >= events);
  return actions[at]?.after === events ? actions[at] : undefined;
}
