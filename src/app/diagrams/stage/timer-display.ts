import { range } from 'd3';
import type { NodeId, RaftNode, Timer } from '../../../core/raft/node.js';
import { isReachedByLeader } from '../../../core/simulation/reachable-nodes.js';
import { DEFAULT_SETTINGS } from '../../../core/simulation/settings.js';
import type { World } from '../../../core/simulation/world.js';
import type { Point } from './geometry.js';
import { pointOnCircle } from './messages/message-lanes.js';
import { formatMs } from '../../../i18n/format-ms.js';

/** Number of dots in a heartbeat interval. */
const HEARTBEAT_DOT_COUNT = 10;

/** Positions of the dots on a ring around the origin. */
export function heartbeatDotPositions(ring: number): readonly Point[] {
  return range(HEARTBEAT_DOT_COUNT).map((i) =>
    pointOnCircle(ring, ((i + 0.5) * 360) / HEARTBEAT_DOT_COUNT),
  );
}

/** The radius of a dot, by the width of its ring. */
export function heartbeatDotRadius(ringWidth: number): number {
  return ringWidth * 0.85;
}

/** Fraction of an election timer below which it is marked as about to expire. */
export const TIMER_WARNING_FRACTION = 0.15;

/**
 * The visible timer: a leader's heartbeat timer or another node's election timer. Null if the process is stopped or the
 * timer is unknown.
 */
export function displayedTimerOf(node: RaftNode): Timer | null {
  const timer = node.leadership?.heartbeatTimer ?? node.electionTimer;
  return timer === null || timer.duration === 0 ? null : timer;
}

/**
 * Returns the servers whose election timer expires after a scenario's `end`, in ms. This is for scenarios that set very
 * long timeouts to prevent elections. With ordinary timeouts the list is empty, because those timers are relevant to
 * the scenario.
 */
export function findTimersOutlastingScenario(
  { settings, servers, time }: World,
  end: number,
): readonly NodeId[] {
  const [shortest] = settings.electionTimeout;
  if (time > end || shortest <= Math.max(end, DEFAULT_SETTINGS.electionTimeout[1])) return [];
  return servers.flatMap(({ id, node }) => ((node.electionTimer?.deadline ?? 0) > end ? id : []));
}

/** Returns the running servers whose election timers compete, because no leader reaches them. */
export function findCompetingTimers(world: World): readonly NodeId[] {
  return world.servers
    .filter(
      (one) => one.status === 'up' && displayedTimerOf(one.node) && !isReachedByLeader(world, one),
    )
    .map(({ id }) => id);
}

/** The remaining time in whole ms. */
export function remainingTimerMs({ deadline }: Pick<Timer, 'deadline'>, time: number): number {
  return Math.max(0, Math.ceil(deadline - time));
}

/** Formats a timer's remaining ms, as a range if the deadline is only estimated. */
export function formatTimeLeft(timer: Timer, time: number): string {
  const { deadline, unsure } = timer;
  const min = !unsure
    ? ''
    : `${formatMs(remainingTimerMs({ deadline: deadline - unsure }, time))}–`;
  return `${min}${formatMs(remainingTimerMs(timer, time))}`;
}

/**
 * Formats the remaining time for a node's caption. A range is given in seconds so that it fits, and is rounded
 * outwards.
 */
export function formatShortTimeLeft(timer: Timer, time: number): string {
  const { deadline, unsure } = timer;
  if (!unsure) return formatTimeLeft(timer, time);
  const min = Math.floor(remainingTimerMs({ deadline: deadline - unsure }, time) / 100);
  const max = Math.ceil(remainingTimerMs(timer, time) / 100);
  return [min, max].map((tenths) => (tenths / 10).toFixed(1)).join('–');
}

/**
 * The longest election timeout in a cluster, in ms. Slow clocks and real servers can exceed the setting. A server whose
 * timer the user has set does not count, so that setting one timer never shrinks the other arcs.
 */
export function longestTimeoutOf({ settings, oddities, servers }: World): number {
  return Math.max(
    settings.electionTimeout[1] / Math.min(1, ...Object.values(oddities.clocks)),
    ...servers.map(({ id, node }) =>
      oddities.timers?.[id] ? 0 : (node.electionTimer?.duration ?? 0),
    ),
  );
}

/**
 * Creates the scale from remaining ms to a fraction of a circle. All arcs use the same scale, so the shortest arc
 * expires first.
 */
export function createTimerArcScale(longestTimeout: number): (ms: number) => number {
  return (ms) => Math.max(0, Math.min(1, ms / longestTimeout));
}

/** The remaining fraction of a timer, from 0 to 1. */
export function remainingTimerFraction({ deadline, duration }: Timer, time: number): number {
  return duration === 0 ? 0 : Math.max(0, Math.min(1, (deadline - time) / duration));
}

/** The number of filled dots. */
export function countFilledHeartbeatDots(fraction: number): number {
  return Math.ceil(fraction * HEARTBEAT_DOT_COUNT);
}
