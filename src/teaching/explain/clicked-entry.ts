import {
  numberOfVoters,
  hasFixedMembers,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { followersOf, hasQuorum, nodesWithEntry, voterSetsOf } from '../../core/raft/quorum.js';
import { countEntryReplicas } from '../../core/raft/rules.js';
import { isServerRunning } from '../../core/server/raft-server.js';
import { findLeader, rulesOf, findServer } from '../../core/simulation/world.js';
import { findEntryRisk, type EntryRisk } from './entry-risk.js';
import { isEntryCommitted } from './entry-status.js';
import { findLeftoverEntries } from './leftover-entries.js';
import { nodesReachableFrom } from '../../core/simulation/reachable-nodes.js';
import { tallyPendingEntry, type PendingEntryTally } from './voter-tallies.js';
import { shownEntryOf } from '../../core/history/placeholder-command.js';
import type { Moment } from '../../core/history/moment.js';

export interface EntryOnServer {
  readonly node: NodeId;
  readonly index: number;
  readonly command: string;
  /** Whether the entry is committed, even if this node does not know it, or null if that cannot be determined. */
  readonly isCommitted: boolean | null;
  readonly risk: EntryRisk | null;
}

export interface EntryWithLatestLeader extends EntryOnServer {
  /** The latest leader. */
  readonly leader: NodeId;
  readonly term: number;
}

/** What a node knows about one of its entries, and why it does not know more. */
export type ClickedEntry =
  | (EntryOnServer & { readonly kind: 'known' | 'down' | 'leaderless' })
  /** The leader knows that the entry is committed, and will inform the node. */
  | (EntryWithLatestLeader & { readonly kind: 'unaware' })
  /** The leader knows that the entry is committed, but the node is in a later term and rejects its requests. */
  | (EntryWithLatestLeader & { readonly kind: 'outdated-leader'; readonly ownTerm: number })
  /** The leader knows that the entry is committed, but its link to the node is cut, or one of the two is frozen. */
  | (EntryWithLatestLeader & { readonly kind: 'out-of-reach' })
  /** The leader knows that the entry is committed, but no longer sends the node anything. */
  | (EntryWithLatestLeader & { readonly kind: 'removed' })
  /** The leader's log has a different entry at this index. */
  | (EntryWithLatestLeader & { readonly kind: 'replaced' })
  /** The leader's log ends before this index. A leftover entry stays until the leader's next write. */
  | (EntryWithLatestLeader & { readonly kind: 'lacking'; readonly isLeftover: boolean })
  | (EntryWithLatestLeader & {
      readonly kind: 'few-copies';
      readonly copies: number;
      readonly needed: number;
      readonly nodes: number;
    })
  /** Too few voters have the entry. The members can change, so the voters are listed by name. */
  | (EntryWithLatestLeader & PendingEntryTally & { readonly kind: 'few-voters' })
  /** The leader has replaced this index with a snapshot. */
  | (EntryWithLatestLeader & { readonly kind: 'compacted' })
  /**
   * The entry is from an earlier term. However many servers have it, the leader commits it only with an entry from its
   * own term (§5.4.2).
   */
  | (EntryWithLatestLeader & {
      readonly kind: 'earlier-term';
      readonly entryTerm: number;
      readonly isOnMajority: boolean;
    });

/** Explains the commit status of a node's entry. Returns null if the node has no such entry or is unreachable. */
export function explainClickedEntry(state: Moment, id: NodeId, index: number): ClickedEntry | null {
  const { world } = state;
  const server = findServer(world, id);
  if (server === undefined || server.status === 'unreachable') return null;
  const { node: own } = server;
  if (!own.log.has(index)) return null;
  const entry = own.log.at(index);
  const common = {
    node: id,
    index,
    command: shownEntryOf(entry, index, state.initialDisks).command,
    isCommitted: isEntryCommitted(state, index, entry),
    risk: findEntryRisk(state, index, entry),
  };
  if (!isServerRunning(server)) return { ...common, kind: 'down' };
  if (index <= own.commitIndex) return { ...common, kind: 'known' };
  const leader = findLeader(world)?.node;
  if (leader?.leadership == null) return { ...common, kind: 'leaderless' };
  const withLeader = { ...common, leader: leader.id, term: leader.currentTerm };
  if (index > leader.log.length) {
    const isLeftover = findLeftoverEntries(state)?.holders.includes(id) === true;
    return { ...withLeader, kind: 'lacking', isLeftover };
  }
  if (index <= leader.log.start) return { ...withLeader, kind: 'compacted' };
  if (leader.log.at(index).term !== entry.term) return { ...withLeader, kind: 'replaced' };
  if (index <= leader.commitIndex) {
    if (!followersOf(leader).includes(id)) return { ...withLeader, kind: 'removed' };
    if (rulesOf(world, id).isStale(leader.currentTerm, own.currentTerm))
      return { ...withLeader, kind: 'outdated-leader', ownTerm: own.currentTerm };
    const isReachable = nodesReachableFrom(world, leader.id).includes(id);
    return { ...withLeader, kind: isReachable ? 'unaware' : 'out-of-reach' };
  }
  if (entry.term < leader.currentTerm) {
    const isOnMajority =
      hasFixedMembers(leader) && hasQuorum(voterSetsOf(leader), nodesWithEntry(leader, index));
    return { ...withLeader, kind: 'earlier-term', entryTerm: entry.term, isOnMajority };
  }
  if (!hasFixedMembers(leader))
    return { ...withLeader, ...tallyPendingEntry(world, leader, index), kind: 'few-voters' };
  const copies = countEntryReplicas(index, matchIndexesOf(leader));
  const needed = rulesOf(world).majority(world.servers.length);
  return { ...withLeader, kind: 'few-copies', copies, needed, nodes: numberOfVoters(leader) };
}

/** The last index that the leader knows to be on each node, including itself. */
const matchIndexesOf = ({ log, leadership }: RaftNode) => [
  log.length,
  ...Object.values(leadership?.matchIndex ?? {}),
];
