/* Details of an event that its facts do not record. Each function reads them from the world right after the event. */
import type { NodeId } from '../../core/raft/node.js';
import { followersOf, nodesWithEntry, tallyQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { isServerRunning } from '../../core/server/raft-server.js';
import type { AppendExchange } from '../../core/simulation/exchange.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** Extra details of an event. Which fields are set depends on the kind of its main fact. */
export interface EventDetails {
  /** The heartbeats that the headline names, because they carry entries or a new commit index. */
  readonly sentWithNews?: readonly AppendExchange[];
  readonly copies?: CountedCopies | null;
  readonly surplus?: { readonly first: number; readonly last: number } | null;
  readonly resetsTimer?: boolean;
}

export function findEventDetails(fact: Fact, world: World): EventDetails {
  switch (fact.kind) {
    case 'heartbeat-sent':
      return { sentWithNews: findHeartbeatsWithNews(fact.node, world) };
    case 'append-acknowledged':
      return { copies: countAcknowledgedCopies(fact, world) };
    case 'append-accepted':
      return {
        surplus: findSurplusEntries(fact, world),
        resetsTimer: fact.entries === 0 && hasJustResetTimer(fact.node, world),
      };
    default:
      return {};
  }
}

/**
 * Returns the AppendEntries requests that a leader has just sent, one to each follower. The time alone cannot
 * identify them, because earlier requests can have the same time while the clock stands still.
 */
function appendRequestsSentBy(leader: NodeId, world: World): readonly AppendExchange[] {
  const node = findServer(world, leader)?.node;
  const followers = node?.leadership ? followersOf(node) : [];
  const sent = world.exchanges
    .filter((exchange) => exchange.path === '/append_entries')
    .filter(
      ({ from, to, sentAt }) => from === leader && followers.includes(to) && sentAt === world.time,
    );
  return world.servers.flatMap(({ id }) =>
    sent
      .filter(({ to }) => to === id)
      .toSorted((a, b) => a.id - b.id)
      .slice(-1),
  );
}

const hasEntries = ({ request }: AppendExchange): boolean => request.entries.length > 0;

/**
 * Returns the heartbeats that a leader has just sent and that bring news. Those are the ones that only tell a running
 * follower of a commit, unless one of these followers also gets entries. Otherwise they are the ones with entries.
 */
export function findHeartbeatsWithNews(leader: NodeId, world: World): readonly AppendExchange[] {
  const requests = appendRequestsSentBy(leader, world);
  const withCommit = requests.filter(({ to, request }) => {
    const server = findServer(world, to);
    return (
      server !== undefined &&
      isServerRunning(server) &&
      server.node.commitIndex < request.leaderCommit
    );
  });
  return withCommit.length > 0 && !withCommit.some(hasEntries)
    ? withCommit
    : requests.filter(hasEntries);
}

interface CountedCopies {
  readonly count: number;
  readonly needed: number;
  /** True if the leader had committed the entry before this reply. */
  readonly isCommitted: boolean;
}

/**
 * Counts the copies of the last entry that a reply confirms. Returns null if one number cannot show the progress: for a
 * learner, during a joint change, or for an uncommitted entry from an older term.
 */
function countAcknowledgedCopies(
  { node, follower, matchIndex, before, despite }: FactOfKind<'append-acknowledged'>,
  world: World,
): CountedCopies | null {
  const leader = findServer(world, node)?.node;
  const isNewCopy = matchIndex > before && despite === undefined;
  if (!isNewCopy || leader?.leadership == null || !leader.log.has(matchIndex)) return null;
  const [voters = [], newVoters] = voterSetsOf(leader);
  if (newVoters !== undefined || !voters.includes(follower)) return null;
  const isCommitted = matchIndex <= leader.commitIndex;
  if (!isCommitted && leader.log.at(matchIndex).term !== leader.currentTerm) return null;
  return { ...tallyQuorum(leader, nodesWithEntry(leader, matchIndex)), isCommitted };
}

/** Returns the entries that a follower keeps beyond the end of its leader's log, or null if it has none. */
function findSurplusEntries(
  fact: FactOfKind<'append-accepted'>,
  world: World,
): { readonly first: number; readonly last: number } | null {
  const lengthOf = (id: NodeId) => findServer(world, id)?.node.log.length ?? 0;
  const [end, last] = [fact.prevLogIndex + fact.entries, lengthOf(fact.node)];
  const isChecked = fact.despite === undefined && fact.uncompared !== true;
  const hasSurplus = fact.stored === 0 && end === lengthOf(fact.leader) && end < last;
  return isChecked && hasSurplus ? { first: end + 1, last } : null;
}

/** True if a server's election timer was reset at the time of the world's event. */
function hasJustResetTimer(id: NodeId, world: World): boolean {
  const timer = findServer(world, id)?.node.electionTimer;
  return timer != null && timer.deadline - timer.duration === world.time;
}
