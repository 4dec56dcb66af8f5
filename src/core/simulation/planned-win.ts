import type { NodeId } from '../raft/node.js';
import { advanceWorldOneEvent, advanceWorldToTime } from './advance-world.js';
import type { TimedCommand } from './command.js';
import { findLeader, nextEventAt, type World } from './world.js';

/** The next won election, and the forced timeout that it needs, if any. `at` is in ms. */
export interface PlannedWin {
  readonly winner: NodeId;
  readonly at: number;
  readonly event: number;
  readonly timeout?: TimedCommand;
}

/** How many of the longest election timeouts a win may come later than expected. */
const MAX_TIMEOUTS_LATE = 10;

/** How many times to try for a forced timeout. */
const TIMEOUT_TRIES = 20;

/** Returns the server that has become leader in a world's last event. */
export const findWinnerOf = ({ event }: World): NodeId | undefined =>
  event.facts.find((fact) => fact.kind === 'became-leader')?.node;

/**
 * Plans how a server wins the next election, which is expected at a time in ms. If another server would win first, it
 * tries to make this one time out earlier, and otherwise returns the other's win. Returns null if nobody wins, or needs to.
 */
export function* planWinOf(
  node: NodeId,
  from: World,
  expectedAt: number,
): Generator<number, PlannedWin | null> {
  const [, longest] = from.settings.electionTimeout;
  const start = Math.max(from.time, expectedAt);
  const unaided = yield* findNextWin(from, start + MAX_TIMEOUTS_LATE * longest);
  if (unaided?.winner === node || (unaided === null && findLeader(from)?.id === node))
    return unaided;
  const latest = unaided?.at ?? start;
  const earliest = Math.max(from.time, latest - 2 * longest);
  const base = advanceWorldToTime(from, earliest - 1);
  for (let tries = 1; tries <= TIMEOUT_TRIES; tries++) {
    const at = Math.round(latest - (tries * (latest - earliest)) / TIMEOUT_TRIES);
    const timeout: TimedCommand = { at, command: { do: 'time-out', node } };
    const forced = yield* findNextWin({ ...base, agenda: [timeout] }, at + longest);
    if (forced?.winner === node) return { ...forced, timeout };
  }
  return unaided;
}

/** Yields 0 after each event, because it cannot know how far it has come. */
function* findNextWin(from: World, until: number): Generator<number, PlannedWin | null> {
  for (let world = from; nextEventAt(world) <= until;) {
    world = advanceWorldOneEvent(world);
    const winner = findWinnerOf(world);
    if (winner !== undefined) return { winner, at: world.time, event: world.events };
    yield 0;
  }
  return null;
}
