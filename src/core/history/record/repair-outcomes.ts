import { termAt, type Log, type NodeId, type RaftNode } from '../../raft/node.js';
import type { Fact, FactOfKind } from '../../simulation/facts.js';
import { connectedFollowers } from '../../simulation/reachable-nodes.js';
import { findLeader, findServer, type World } from '../../simulation/world.js';
import type { EventTime } from '../event-age.js';
import { isFaultOrRepair } from '../fault-facts.js';
import type { TimedFact } from '../timed-fact.js';
import type { EventContext, ItemUpdate } from './event-context.js';
import type { Deletions } from './outcome-types.js';

/** A follower whose log differed from the leader's for longer than a write takes. */
export interface FollowerRepair {
  readonly follower: NodeId;
  /** The win, the end of a fault or the mismatch that revealed the difference. */
  readonly start: TimedFact;
  /** The length of the leader's log when the repair began. Later entries are ordinary replication. */
  readonly length: number;
  readonly hasStored: boolean;
  /** True from when the leader lowers the follower's nextIndex until the follower stores entries. */
  readonly isSearching: boolean;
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
): ItemUpdate<FollowerRepair> {
  const { facts } = world.event;
  const cause = facts.find(
    (fact) => revealsRepair(fact) || (known.length > 0 && advancesRepair(fact)),
  );
  const leader = cause && findLeader(world)?.node;
  if (cause === undefined || leader === undefined)
    return { open: known, ended: deletionsOf([], facts, now) };
  const start = { ...now, fact: cause };
  const followers = connectedFollowers(world, leader);
  const { length } = findServer(before, leader.id)?.node.log ?? leader.log;
  const begun = findDivergentFollowers(leader, followers, before, facts)
    .filter((id) => !known.some(({ follower }) => follower === id))
    .map((follower): FollowerRepair => ({
      follower,
      start,
      length,
      hasStored: false,
      isSearching: false,
      deletions: [],
    }));
  const open = [...known, ...begun].map((repair) => facts.reduce(withFact, repair));
  const logOf = (id: NodeId) => followers.find((node) => node.id === id)?.log;
  const isUnderWay = open.some((repair) => {
    const log = logOf(repair.follower);
    return log !== undefined && !agreesUpTo(log, leader.log, repair.length);
  });
  if (isUnderWay) return { open, ended: deletionsOf(open, facts, now) };
  const repaired = open.filter(({ follower, hasStored }) => hasStored && logOf(follower));
  if (repaired.length === 0) return { open: [], ended: deletionsOf([], facts, now) };
  const outcome = {
    kind: 'log-repair',
    ...now,
    start: repaired[0]!.start,
    leader: leader.id,
    followers: repaired.map(({ follower }) => follower).toSorted(),
    deletions: repaired.flatMap(({ deletions }) => deletions),
  } as const;
  return { open: [], ended: [outcome] };
}

/** Reports an event's deletion, together with the earlier ones of the same repair. */
function deletionsOf(
  repairs: readonly FollowerRepair[],
  facts: readonly Fact[],
  now: EventTime,
): readonly Deletions[] {
  const latest = facts.filter((fact) => fact.kind === 'entries-deleted');
  if (latest.length === 0) return [];
  const deletions = [...new Set([...repairs.flatMap((one) => one.deletions), ...latest])];
  return [{ kind: 'deletion', ...now, deletions }];
}

const isMismatch = (fact: Fact): boolean =>
  fact.kind === 'entries-deleted' ||
  fact.kind === 'snapshot-installed' ||
  (fact.kind === 'append-refused' && fact.reason !== 'stale-term');

const revealsRepair = (fact: Fact): boolean =>
  fact.kind === 'became-leader' || isMismatch(fact) || isFaultOrRepair(fact);

const storesEntries = (fact: Fact): boolean =>
  fact.kind === 'snapshot-installed' || (fact.kind === 'append-accepted' && fact.stored > 0);

const advancesRepair = (fact: Fact): boolean =>
  storesEntries(fact) || fact.kind === 'next-index-lowered';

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
  if (fact.kind === 'next-index-lowered' && fact.follower === repair.follower)
    return { ...repair, isSearching: true };
  if (!('node' in fact) || fact.node !== repair.follower) return repair;
  if (fact.kind === 'entries-deleted') return { ...repair, deletions: [...repair.deletions, fact] };
  return storesEntries(fact) ? { ...repair, hasStored: true, isSearching: false } : repair;
}
