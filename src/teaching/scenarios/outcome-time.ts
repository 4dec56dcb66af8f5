import type { Moment } from '../../core/history/moment.js';
import type { Run } from '../../core/history/run.js';
import { roleOrStatusOf } from '../../core/server/raft-server.js';
import { hasManualTimer } from '../../core/simulation/world.js';
import { SCENARIO_LIMITS } from './expectation-validators.js';

/** How far to look ahead: enough for a split vote, an election and the repair of the logs. */
const ELECTION_TIMEOUTS_AHEAD = 4;

/** Keeps the page responsive in a busy cluster. */
const MAX_EVENTS_AHEAD = 2000;

/** Returns a fingerprint of roles and logs. It omits terms, which rise forever on an isolated server. */
export const rolesAndLogsOf = ({ world }: Moment): string =>
  world.servers
    .map((server) => [roleOrStatusOf(server), server.node.log.length, server.node.commitIndex])
    .join();

/** Lists the times in ms at which the timers that the user has set expire. */
export const manualTimerDeadlines = ({ world }: Moment): readonly number[] =>
  world.servers.flatMap(({ status, node }) =>
    status === 'up' && hasManualTimer(world, node) ? node.electionTimer!.deadline : [],
  );

/**
 * Returns the time in ms at which the cluster settles: its last role or log change within a few election timeouts. The
 * search period starts at the branch's next action, or at `time` if there is none. If nothing changes, the result
 * allows one heartbeat interval. The branch is not extended.
 */
export function findClusterSettleTime(
  run: Pick<Run, 'branch' | 'nextAt' | 'peek'>,
  branch: number,
  from: Moment,
  time: number,
): number {
  const { events } = from.world;
  const start = run.branch(branch).actions.find(({ after }) => after >= events)?.timed.at ?? time;
  return findSettleTimeAfter(run, branch, from, start);
}

/** Like `findClusterSettleTime`, for a search period from `start`. The period starts again when a set timer expires. */
export function findSettleTimeAfter(
  run: Pick<Run, 'nextAt' | 'peek'>,
  branch: number,
  from: Moment,
  start: number,
): number {
  const { settings } = from.world;
  const periodMs = ELECTION_TIMEOUTS_AHEAD * settings.electionTimeout[1];
  let deadline = start + periodMs;
  let end = start;
  let moment = from;
  for (let i = 0; i < MAX_EVENTS_AHEAD; i++) {
    const [nextAt, expiries] = [run.nextAt(branch, moment), manualTimerDeadlines(moment)];
    if (nextAt > Math.max(deadline, ...expiries)) break;
    if (expiries.includes(nextAt)) deadline = Math.max(deadline, nextAt + periodMs);
    const next = run.peek(branch, moment);
    if (rolesAndLogsOf(next) !== rolesAndLogsOf(moment)) end = Math.max(end, next.world.time);
    moment = next;
  }
  return Math.min(end > start ? end : start + settings.heartbeatInterval, SCENARIO_LIMITS.time);
}
