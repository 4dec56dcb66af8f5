import type { Entry, Log, NodeId, RaftNode } from '../../core/raft/node.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { futureLeaders } from '../log-questions/solver/future-tenures.js';
import {
  couldWinElection,
  holdersOf,
  isCorrectFixedMemberCluster,
  isEntryCommitted,
  lastCommittedEntry,
  type WorldWithCommitHistory,
} from './entry-status.js';
import { isPendingRequest } from '../../core/simulation/exchange.js';

/** What can still become of an entry. It can be safe before it is committed. */
export type EntryRisk =
  | { readonly kind: 'safe' | 'lost' }
  /** `rival` lacks the entry, and leads or can become leader. */
  | { readonly kind: 'at-risk'; readonly rival: NodeId };

/** Classifies an entry as safe, lost or at risk. Returns null if the logs alone do not determine this. */
export function findEntryRisk(
  state: WorldWithCommitHistory,
  index: number,
  entry: Entry,
): EntryRisk | null {
  const { world } = state;
  if (!isCorrectFixedMemberCluster(state)) return null;
  if (isEntryCommitted(state, index, entry) === true) return { kind: 'safe' };
  if (conflictsWithCommitted(state, index, entry)) return { kind: 'lost' };
  const holders = holdersOf(world, index, entry);
  const logs = world.servers.map(({ node }) => termsOf(node.log, state));
  const leaders = futureLeaders(logs).flatMap((i) => world.servers[i]?.id ?? []);
  const rivals = leaders.filter((id) => !holders.includes(id));
  const rival = rivals.find((id) => couldWinElection(world, id)) ?? rivals[0];
  if (rival !== undefined) return { kind: 'at-risk', rival };
  return canOthersStillAct(world, leaders) ? null : { kind: 'safe' };
}

/** True if an uncommitted entry conflicts with a committed entry, and so can never be committed. */
function conflictsWithCommitted(
  state: WorldWithCommitHistory,
  index: number,
  entry: Entry,
): boolean {
  const last = lastCommittedEntry(state);
  return index <= last.index || entry.term < (last.entry?.term ?? 0);
}

/** Returns the term of every entry. Terms of compacted entries come from the record of committed entries. */
const termsOf = (log: Log, { safety }: WorldWithCommitHistory): readonly number[] => [
  ...safety.committed.slice(1, log.start).map(({ entry }) => entry.term),
  ...log.slice(log.start + 1).map(({ term }) => term),
];

const isActive = ({ leadership, candidacy }: RaftNode) => (leadership ?? candidacy) !== null;

/** True if a leader or candidate outside `leaders`, or an old AppendEntries in flight, could still change the logs. */
function canOthersStillAct(world: World, leaders: readonly NodeId[]): boolean {
  const hasOldEntriesInFlight = world.exchanges.some((exchange) => {
    if (exchange.path !== '/append_entries' || !isPendingRequest(exchange)) return false;
    const { from, request } = exchange;
    const isCurrent =
      leaders.includes(from) && findServer(world, from)?.node.currentTerm === request.term;
    return request.entries.length > 0 && !isCurrent;
  });
  return (
    hasOldEntriesInFlight ||
    world.servers.some(({ id, node }) => isActive(node) && !leaders.includes(id))
  );
}
