import type { Moment } from '../../core/history/moment.js';
import { draftOf, type Timer } from '../../core/raft/node.js';
import { canLead, followersOf } from '../../core/raft/quorum.js';
import { seenIn } from '../../core/safety/safety.js';
import { stateAt } from '../../core/server/checkpoints.js';
import type { Server } from '../../core/server/server.js';
import { dueAt, type Exchange } from '../../core/simulation/exchange.js';
import { timing, type World } from '../../core/simulation/world.js';

/**
 * Converts a recorded moment so that the page's own nodes can continue from it. Unknown timers are random, and servers
 * that were never seen are down. If the next moment is given, its message is in flight, even if its sending was not
 * recorded.
 */
export function awaken(moment: Moment, after: Moment | null = null): Moment {
  const { safety, world } = moment;
  const servers = world.servers.map((server, i) => awake(server, i, world));
  const exchanges = [...unsent(world, after), ...world.exchanges].toSorted(
    (a, b) => dueAt(a) - dueAt(b),
  );
  const nextExchangeId = Math.max(world.nextExchangeId, ...exchanges.map(({ id }) => id + 1));
  const going = { ...world, servers, exchanges, nextExchangeId };
  const committed = servers.map(({ node }) => ({ committed: node.commitIndex }));
  // Earlier violations stay as they were reported.
  const known = { ...seenIn(going, committed), violations: safety.violations };
  return { ...moment, world: going, safety: known };
}

/** The next message, if it is not known to be in flight. */
function unsent({ exchanges }: World, after: Moment | null): readonly Exchange[] {
  const event = after?.world.event;
  if (event?.kind !== 'message') return [];
  const { exchange } = event;
  return exchanges.some(({ id }) => id === exchange.id) ? [] : [exchange];
}

function awake(server: Server, index: number, { seed, settings, time }: World): Server {
  if (server.status === 'unreachable') return { ...server, status: 'down' };
  if (server.status === 'down') return server;
  const { electionTimeout, heartbeatInterval } = timing(seed, settings, index, time, 1);
  const set = (duration: number): Timer => ({ deadline: time + duration, duration });
  const node = draftOf(server.node);
  const { candidacy, leadership, electionTimer } = node;
  const runs = electionTimer !== null && electionTimer.deadline > time;
  const forAll = (index: number) => Object.fromEntries(followersOf(node).map((id) => [id, index]));
  if (leadership !== null) {
    node.leadership = {
      ...leadership,
      nextIndex: { ...forAll(1), ...leadership.nextIndex },
      matchIndex: { ...forAll(0), ...leadership.matchIndex },
      heartbeatTimer: set(heartbeatInterval),
    };
  } else if (canLead(node)) node.electionTimer = runs ? electionTimer : set(electionTimeout);
  if (candidacy !== null) node.candidacy = { ...candidacy, retryTimer: set(heartbeatInterval) };
  return { ...server, node, ...stateAt(node.log, Math.min(node.lastApplied, node.log.length)) };
}
