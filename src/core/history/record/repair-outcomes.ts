import { termAt, type Log, type NodeId, type RaftNode } from '../../raft/node.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { connectedFollowers } from '../../simulation/reachable-nodes.js';
import { findLeader, findServer, type World } from '../../simulation/world.js';
import type { EventTime } from '../event-age.js';
import { isFaultOrRepair } from '../fault-facts.js';
import type { EventContext, StoryUpdate } from './event-context.js';

/** A follower whose log differed from the leader's for longer than a write takes. */
export interface FollowerRepair {
  readonly follower: NodeId;
  /** The length of the leader's log when the repair began. Later entries are ordinary replication. */
  readonly length: number;
  readonly hasStored: boolean;
  readonly deletions: readonly FactOfKind<'entries-deleted'>[];
}

/**
 * Follows the repair of logs through an event. Repairs that overlap have one outcome, which comes when the leader has
 * repaired every follower that it can reach.
 */
export function updateRepairs(
  known: readonly FollowerRepair[],
  { before, world }: EventContext,
  now: EventTime,
): StoryUpdate<FollowerRepair> {
  const { facts } = world.event;
  const isRelevant = facts.some(
    (fact) => revealsRepair(fact) || (known.length > 0 && storesEntries(fact)),
  );
  const leader = isRelevant ? findLeader(world)?.node : undefined;
  if (leader === undefined) return { open: known, ended: [] };
  const followers = connectedFollowers(world, leader);
  const { length } = findServer(before, leader.id)?.node.log ?? leader.log;
  const begun = findDivergentFollowers(leader, followers, before, facts)
    .filter((id) => !known.some(({ follower }) => follower === id))
    .map((follower): FollowerRepair => ({ follower, length, hasStored: false, deletions: [] }));
  const open = [...known, ...begun].map((repair) => facts.reduce(withFact, repair));
  const logOf = (id: NodeId) => followers.find((node) => node.id === id)?.log;
  const isUnderWay = open.some((repair) => {
    const log = logOf(repair.follower);
    return log !== undefined && !agreesUpTo(log, leader.log, repair.length);
  });
  if (isUnderWay) return { open, ended: [] };
  const repaired = open.filter(({ follower, hasStored }) => hasStored && logOf(follower));
  if (repaired.length === 0) return { open: [], ended: [] };
  const outcome = {
    kind: 'log-repair',
    ...now,
    leader: leader.id,
    followers: repaired.map(({ follower }) => follower).toSorted(),
    deletions: repaired.flatMap(({ deletions }) => deletions),
  } as const;
  return { open: [], ended: [outcome] };
}

const isMismatch = (fact: Fact): boolean =>
  fact.kind === 'entries-deleted' ||
  fact.kind === 'snapshot-installed' ||
  (fact.kind === 'append-refused' && fact.reason !== 'stale-term');

const revealsRepair = (fact: Fact): boolean =>
  fact.kind === 'became-leader' || isMismatch(fact) || isFaultOrRepair(fact);

const storesEntries = (fact: Fact): boolean =>
  fact.kind === 'snapshot-installed' || (fact.kind === 'append-accepted' && fact.stored > 0);

/**
 * Lists the followers that need a repair: those that the leader has just begun to reach and that lack its entries, those
 * with a conflicting entry, and the one whose mismatch the event shows.
 */
function findDivergentFollowers(
  leader: RaftNode,
  followers: readonly RaftNode[],
  before: World,
  facts: readonly Fact[],
): readonly NodeId[] {
  const earlier = findServer(before, leader.id)?.node ?? leader;
  const reached = earlier.leadership === null ? [] : connectedFollowers(before, earlier);
  return followers
    .filter(
      ({ id, log }) =>
        facts.some((fact) => isMismatch(fact) && 'node' in fact && fact.node === id) ||
        !agreesUpTo(
          log,
          leader.log,
          reached.some((node) => node.id === id) ? log.length : earlier.log.length,
        ),
    )
    .map(({ id }) => id);
}

/** True if a log has the leader's entries up to an index, or up to the leader's last entry if that comes first. */
function agreesUpTo(log: Log, leaderLog: Log, last: number): boolean {
  const index = Math.min(last, leaderLog.length);
  if (index > log.length) return false;
  // A snapshot contains only committed entries, on which all logs agree.
  return (
    index < Math.max(1, log.start, leaderLog.start) ||
    termAt(log, index) === termAt(leaderLog, index)
  );
}

function withFact(repair: FollowerRepair, fact: Fact): FollowerRepair {
  if (!('node' in fact) || fact.node !== repair.follower) return repair;
  if (fact.kind === 'entries-deleted') return { ...repair, deletions: [...repair.deletions, fact] };
  return storesEntries(fact) ? { ...repair, hasStored: true } : repair;
}
