import type { Moment } from '../../core/history/moment.js';
import { mutableCopyOfNode, type Timer } from '../../core/raft/node.js';
import { canLead, followersOf } from '../../core/raft/quorum.js';
import { initialSafetyState } from '../../core/safety/check-safety.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { exchangeDueAt, type Exchange } from '../../core/simulation/exchange.js';
import { stepClockAndTimeoutsFor, type World } from '../../core/simulation/world.js';

/**
 * Converts a recorded moment so that the page's own nodes can continue from it. Unknown timers are random and start
 * at `at` ms, and servers that were never seen are down. If the next moment is given, its message is in flight, even if
 * its sending was not recorded.
 */
export function toSimulatedMoment(
  moment: Moment,
  at: number = moment.world.time,
  after: Moment | null = null,
): Moment {
  const { safety, world } = moment;
  const servers = world.servers.map(({ unrecorded: _unrecorded, ...server }, i) =>
    toSimulatedServer(server, i, world, at),
  );
  const exchanges = [...unrecordedExchange(world, after), ...world.exchanges].toSorted(
    (a, b) => exchangeDueAt(a) - exchangeDueAt(b),
  );
  const nextExchangeId = Math.max(world.nextExchangeId, ...exchanges.map(({ id }) => id + 1));
  const resumed = { ...world, servers, exchanges, nextExchangeId };
  const committed = servers.map(({ node }) => ({ committed: node.commitIndex }));
  // Earlier violations stay as they were reported.
  const safetyState = { ...initialSafetyState(resumed, committed), violations: safety.violations };
  return { ...moment, world: resumed, safety: safetyState };
}

/** Returns the next event's exchange if its sending was not recorded, otherwise an empty list. */
function unrecordedExchange({ exchanges }: World, after: Moment | null): readonly Exchange[] {
  const event = after?.world.event;
  if (event?.kind !== 'message') return [];
  const { exchange } = event;
  return exchanges.some(({ id }) => id === exchange.id) ? [] : [exchange];
}

function toSimulatedServer(
  server: RaftServer,
  index: number,
  { seed, settings }: World,
  time: number,
): RaftServer {
  if (server.status === 'unreachable') return { ...server, status: 'down' };
  if (server.status === 'down') return server;
  const { electionTimeout, heartbeatInterval } = stepClockAndTimeoutsFor(
    seed,
    settings,
    index,
    time,
    1,
  );
  const timerFor = (duration: number): Timer => ({ deadline: time + duration, duration });
  const node = mutableCopyOfNode(server.node);
  const { candidacy, leadership, electionTimer } = node;
  const isTimerRunning = electionTimer !== null && electionTimer.deadline > time;
  const forAllFollowers = (index: number) =>
    Object.fromEntries(followersOf(node).map((id) => [id, index]));
  if (leadership !== null) {
    node.leadership = {
      ...leadership,
      nextIndex: { ...forAllFollowers(1), ...leadership.nextIndex },
      matchIndex: { ...forAllFollowers(0), ...leadership.matchIndex },
      heartbeatTimer: timerFor(heartbeatInterval),
    };
  } else if (canLead(node))
    node.electionTimer = isTimerRunning ? electionTimer : timerFor(electionTimeout);
  if (candidacy !== null)
    node.candidacy = { ...candidacy, retryTimer: timerFor(heartbeatInterval) };
  return {
    ...server,
    node,
    ...stateMachineStateAt(node.log, Math.min(node.lastApplied, node.log.length)),
  };
}
