/*
 * Finds the long waits of a cluster whose election timeouts exceed the default ones, as etcd's do. In such a wait, only
 * a timer runs down. Its end is read from that timer, so playback can shorten it in advance. All times are in ms.
 *
 *     news                                   timeout
 *     |-active-|    |------ long wait ------|    |-active-|
 */
import { lastMajorityContact } from '../raft/follower-contact.js';
import type { RaftServer } from '../server/raft-server.js';
import { exchangeDueAt } from '../simulation/exchange.js';
import { isConnectedToMajority, isReachedByLeader } from '../simulation/reachable-nodes.js';
import { DEFAULT_SETTINGS } from '../simulation/settings.js';
import { rulesOf, type World } from '../simulation/world.js';
import type { PersistentList } from '../util/persistent-list.js';
import { keepsFailing, type Repetitions } from './news.js';
import type { VoteHistory } from './vote-history.js';

export interface LongWait {
  /** The time of the last news before the wait. */
  readonly newsAt: number;
  readonly from: number;
  /** It can lie in the future, and then changes if a timer is reset or other news comes first. */
  readonly to: number;
}

/** A wait is long if it exceeds every default election timeout. */
const [, LONGEST_USUAL_WAIT] = DEFAULT_SETTINGS.electionTimeout;
/** Longer election timeouts are set to keep elections from starting, so nobody waits for them. */
const LONGEST_AWAITED_TIMEOUT = 10_000;
/** The timers are seen at their usual pace for this long after the news, and before the timeout. */
const MARGIN = { afterNews: 30, beforeTimeout: 60 } as const;

/** The part of a run's activity that decides about a wait. */
interface LatestNews {
  readonly newsAt: number;
  /** The time at which the last message of that news arrives. */
  readonly activeUntil: number;
  readonly repetitions: Repetitions;
}

/** True if a cluster's timing can cause long waits. */
export const hasLongWaits = ({ settings: { electionTimeout } }: World): boolean =>
  LONGEST_USUAL_WAIT < electionTimeout[1] && electionTimeout[1] <= LONGEST_AWAITED_TIMEOUT;

/** Ends the last wait at a time, or removes it if it has not begun by then. */
export function endWaitAt(waits: PersistentList<LongWait>, time: number): PersistentList<LongWait> {
  const last = waits.last();
  if (last === undefined || last.to <= time) return waits;
  return time <= last.from
    ? waits.truncate(waits.length - 1)
    : waits.withLast({ ...last, to: time });
}

/** Begins a wait after a world's event, or corrects the end of the current one. Each news has at most one wait. */
export function planWait(
  waits: PersistentList<LongWait>,
  world: World,
  { newsAt, activeUntil, repetitions }: LatestNews,
  votes: VoteHistory,
): PersistentList<LongWait> {
  const last = waits.last();
  const isPlanned = last?.newsAt === newsAt;
  if (isPlanned && last.to <= world.time) return waits;
  const timeoutAt = Math.min(
    ...world.servers.map((server) => comingTimeoutOf(server, world, repetitions, votes)),
  );
  if (timeoutAt === Infinity) return endWaitAt(waits, world.time);
  const end = Math.min(timeoutAt, nextOutsideEventAt(world));
  const to = end - MARGIN.beforeTimeout;
  if (isPlanned) {
    if (to <= last.to) return endWaitAt(waits, Math.max(to, world.time));
    return waits.withLast({ ...last, to });
  }
  const start = Math.max(activeUntil, world.time);
  return end - start > LONGEST_USUAL_WAIT
    ? waits.append({ newsAt, from: start + MARGIN.afterNews, to })
    : waits;
}

/** Returns when a server will start an election, or step down for lack of a majority. Repeated failures do not count. */
function comingTimeoutOf(
  server: RaftServer,
  world: World,
  repetitions: Repetitions,
  votes: VoteHistory,
): number {
  const { id, status, node } = server;
  if (status !== 'up') return Infinity;
  if (node.leadership === null) {
    const isComing = !isReachedByLeader(world, server) && !keepsFailing(repetitions, node, votes);
    return isComing ? (node.electionTimer?.deadline ?? Infinity) : Infinity;
  }
  const { beyond, heartbeatTimer } = node.leadership;
  const rules = rulesOf(world, id);
  if (beyond == null || !rules.checksQuorum() || isConnectedToMajority(world, id)) return Infinity;
  const heardAt = Math.max(beyond.since, lastMajorityContact(node, rules, world.time) ?? 0);
  // A leader checks its majority when a heartbeat is due.
  const { deadline, duration } = heartbeatTimer;
  const heartbeats = Math.ceil((heardAt + world.settings.electionTimeout[1] - deadline) / duration);
  return deadline + Math.max(0, heartbeats) * duration;
}

/** Returns when a script, an automatic request, a random fault or a waiting client next does something. */
const nextOutsideEventAt = ({ agenda, stream, weather, exchanges }: World): number =>
  Math.min(
    agenda[0]?.at ?? Infinity,
    stream?.next ?? Infinity,
    weather?.next ?? Infinity,
    ...exchanges.filter(({ from }) => from === 'client').map(exchangeDueAt),
  );
