import { isSameEntry } from '../../core/raft/log.js';
import type { NodeId } from '../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import {
  createWorld,
  findLeader,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { findDecisiveEdits } from './decisive-edits.js';

/** Where a stalled cluster gets stuck. */
type Blockage =
  | { readonly kind: 'no-election' | 'no-winner' | 'changing-leaders' }
  | { readonly kind: 'no-entry'; readonly leader: NodeId; readonly term: number }
  | {
      readonly kind: 'uncommitted-entry';
      readonly leader: NodeId;
      readonly term: number;
      /** The leader's first uncommitted entry. */
      readonly index: number;
      readonly entryTerm: number;
      /** The number of running servers that have the entry, including the leader. */
      readonly copies: number;
    };

export type StallReason = Blockage & {
  /** The number of an event at which the reason can be seen. */
  readonly event: number;
  /** True if an edited line changes the outcome of that event. */
  readonly isDecidedByEdit: boolean;
};

/** With more elected leaders than this, the state of the last one says little. */
const MAX_STABLE_LEADERS = 2;

/** How many events to search for one that an edit decides. Each is replayed once for every edited line. */
const MAX_COMPARED_EVENTS = 100;

/** Plays a stalled run, and finds what prevents a commit between two times in ms. */
export function* findStallReason(
  origin: Origin,
  from: number,
  until: number,
): Generator<void, StallReason> {
  let world = createWorld(origin);
  while (nextEventAt(world) < from) world = advanceWorldOneEvent(world);
  let blockage: Blockage = { kind: 'no-election' };
  /** The world before the event since which `blockage` holds. */
  let since = world;
  let leaders = 0;
  while (nextEventAt(world) <= until && leaders <= MAX_STABLE_LEADERS) {
    const before = world;
    world = advanceWorldOneEvent(before);
    if (world.events % 128 === 0) yield;
    const kinds = world.event.facts.map(({ kind }) => kind);
    if (kinds.includes('became-leader')) leaders++;
    let next: Blockage = findBlockageOfLeader(world) ?? blockage;
    if (leaders > MAX_STABLE_LEADERS) next = { kind: 'changing-leaders' };
    if (next.kind === 'no-election' && kinds.includes('election-started'))
      next = { kind: 'no-winner' };
    if (JSON.stringify(next) !== JSON.stringify(blockage)) [blockage, since] = [next, before];
  }
  const decided = findDecidedEvent(since, until);
  return { ...blockage, event: decided ?? since.events + 1, isDecidedByEdit: decided !== null };
}

function findBlockageOfLeader(world: World): Blockage | null {
  const node = findLeader(world)?.node;
  if (node === undefined) return null;
  const { id: leader, currentTerm: term, log } = node;
  const index = node.commitIndex + 1;
  if (!log.has(index)) return { kind: 'no-entry', leader, term };
  const entry = log.at(index);
  const copies = world.servers.filter(
    ({ status, node: other }) =>
      status === 'up' &&
      (index <= other.log.start ||
        (other.log.has(index) && isSameEntry(other.log.at(index), entry))),
  ).length;
  return { kind: 'uncommitted-entry', leader, term, index, entryTerm: entry.term, copies };
}

/** Returns the number of the next event whose outcome an edited line changes, or null if none comes soon. */
function findDecidedEvent(start: World, until: number): number | null {
  let world = start;
  for (let i = 0; i < MAX_COMPARED_EVENTS && nextEventAt(world) <= until; i++) {
    const before = world;
    world = advanceWorldOneEvent(before);
    if (findDecisiveEdits(before, world).length > 0) return world.events;
  }
  return null;
}
