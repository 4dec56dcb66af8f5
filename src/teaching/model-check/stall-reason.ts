import { greatest, groups } from 'd3-array';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import {
  createWorld,
  findLeader,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { findCommitBlockage, type CommitBlockage } from './commit-obstacles.js';
import { findDecisiveEdits } from './decisive-edits.js';
import { findElectionBlockage, type ElectionBlockage } from './election-obstacles.js';

/** Why a leader steps down: a message has a higher term, a message has none, or it hears from no majority. */
export type StepDownCause = 'higher-term' | 'no-higher-term' | 'no-majority';

/** Where a stalled cluster is stuck at the end of its run. */
type Blockage =
  | ElectionBlockage
  | CommitBlockage
  | { readonly kind: 'changing-leaders'; readonly cause: StepDownCause };

export interface EventOfReason {
  /** The number of an event at which the reason can be seen. */
  readonly event: number;
  /** True if an edited line changes the outcome of that event. */
  readonly isDecidedByEdit: boolean;
}

export type StallReason = Blockage & EventOfReason;

/** The last part of a stall, in which the reason is sought. Earlier obstacles may have passed. */
const FINAL_SHARE = 1 / 4;

/** Shortens that part if edited rules flood the network, because all its worlds are kept in memory. */
const MAX_FINAL_EVENTS = 2000;

/** From this many step-downs on, leaders count as changing, unless none steps down in the last part. */
const REPEATED_STEP_DOWNS = 2;

/** How many events to search for one that an edit decides. Each is replayed once for every edited line. */
const MAX_COMPARED_EVENTS = 100;

/** Plays a run that is stalled between two times in ms, and finds what still prevents a commit at its end. */
export function* findStallReason(
  origin: Origin,
  from: number,
  until: number,
): Generator<void, StallReason> {
  const finalFrom = until - FINAL_SHARE * (until - from);
  let world = createWorld(origin);
  /** The worlds of the last part since the last change of leader. */
  let worlds = [world];
  const stepDowns: { readonly cause: StepDownCause; readonly before: World }[] = [];
  while (nextEventAt(world) <= until) {
    const before = world;
    world = advanceWorldOneEvent(before);
    if (world.events % 128 === 0) yield;
    if (world.time < finalFrom || findLeader(world)?.id !== findLeader(before)?.id) worlds = [];
    if (worlds.push(world) > MAX_FINAL_EVENTS) worlds.shift();
    const cause = world.time < from ? null : findStepDownCause(before, world);
    if (cause !== null) stepDowns.push({ cause, before });
  }
  const late = stepDowns.filter(({ before }) => nextEventAt(before) >= finalFrom);
  const byCause = groups(late, ({ cause }) => cause);
  const lasting = greatest(byCause, ([, same]) => same.length)?.[1][0];
  if (lasting !== undefined && stepDowns.length >= REPEATED_STEP_DOWNS)
    return {
      kind: 'changing-leaders',
      cause: lasting.cause,
      ...findEventDecidedByEdit(lasting.before, until),
    };
  const leader = findLeader(world)?.node;
  const blockage =
    leader === undefined ? findElectionBlockage(worlds) : findCommitBlockage(leader, worlds);
  return { ...blockage, ...findEventDecidedByEdit(worlds[0]!, until) };
}

/** Returns why a leader steps down in an event, or null if none does. A crash does not count. */
function findStepDownCause(before: World, after: World): StepDownCause | null {
  for (const [i, { status, node }] of after.servers.entries()) {
    const earlier = before.servers[i]!.node;
    if (status !== 'up' || earlier.leadership === null || node.leadership !== null) continue;
    if (after.event.facts.some(({ kind }) => kind === 'stepped-down')) return 'no-majority';
    return node.currentTerm > earlier.currentTerm ? 'higher-term' : 'no-higher-term';
  }
  return null;
}

/** Returns the next event after `start` whose outcome an edited line changes, or the very next one if none comes soon. */
export function findEventDecidedByEdit(start: World, until: number): EventOfReason {
  let world = start;
  for (let i = 0; i < MAX_COMPARED_EVENTS && nextEventAt(world) <= until; i++) {
    const before = world;
    world = advanceWorldOneEvent(before);
    if (findDecisiveEdits(before, world).length > 0)
      return { event: world.events, isDecidedByEdit: true };
  }
  return { event: Math.min(start.events + 1, world.events), isDecidedByEdit: false };
}
