import {
  numberOfVoters,
  hasFixedMembers,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { countEntryReplicas } from '../../core/raft/rules.js';
import { isServerRunning } from '../../core/server/raft-server.js';
import { findLeader, rulesOf, findServer, type World } from '../../core/simulation/world.js';
import { tallyPendingEntry, type PendingEntryTally } from './voter-tallies.js';

export interface UncommittedEntry {
  readonly node: NodeId;
  readonly index: number;
  readonly command: string;
  /** Another node has committed it, which this one does not know. */
  readonly isCommitted: boolean;
}

export interface UncommittedEntryWithLeader extends UncommittedEntry {
  /** The latest leader. */
  readonly leader: NodeId;
  readonly term: number;
}

/** Why a node does not consider one of its entries committed. */
export type UncommittedReason =
  | (UncommittedEntry & { readonly kind: 'leaderless' })
  /** The leader has committed it, and the node will hear of it. */
  | (UncommittedEntryWithLeader & { readonly kind: 'untold' })
  /** The leader has committed it, but no longer sends the node anything. */
  | (UncommittedEntryWithLeader & { readonly kind: 'removed' })
  /** The leader's log has another entry at its index, or none. */
  | (UncommittedEntryWithLeader & { readonly kind: 'replaced' | 'lacking' })
  | (UncommittedEntryWithLeader & {
      readonly kind: 'few-copies';
      readonly copies: number;
      readonly needed: number;
      readonly nodes: number;
    })
  /** The members can change, so the voters are named. */
  | (UncommittedEntryWithLeader &
      PendingEntryTally & { readonly kind: 'few-voters'; readonly entryTerm: number })
  /** The leader only has a snapshot at its index. */
  | (UncommittedEntryWithLeader & { readonly kind: 'compacted' })
  /** A majority has it, but it must wait for an entry from the leader's own term (§5.4.2). */
  | (UncommittedEntryWithLeader & { readonly kind: 'earlier-term'; readonly entryTerm: number });

/** Null if the node knows that the entry is committed, or if the node is down. */
export function explainUncommittedEntry(
  world: World,
  id: NodeId,
  index: number,
  wasCommitted: (index: number, entry: Entry) => boolean,
): UncommittedReason | null {
  const server = findServer(world, id);
  if (server === undefined || !isServerRunning(server)) return null;
  const { node: own } = server;
  if (!own.log.has(index) || index <= own.commitIndex) return null;
  const entry = own.log.at(index);
  const common = {
    node: id,
    index,
    command: entry.command,
    isCommitted: wasCommitted(index, entry),
  };
  const leader = findLeader(world)?.node;
  if (leader?.leadership == null) return { ...common, kind: 'leaderless' };
  const withLeader = { ...common, leader: leader.id, term: leader.currentTerm };
  if (index > leader.log.length) return { ...withLeader, kind: 'lacking' };
  if (index <= leader.log.start) return { ...withLeader, kind: 'compacted' };
  if (leader.log.at(index).term !== entry.term) return { ...withLeader, kind: 'replaced' };
  if (index <= leader.commitIndex)
    return { ...withLeader, kind: followersOf(leader).includes(id) ? 'untold' : 'removed' };
  if (!hasFixedMembers(leader))
    return {
      ...withLeader,
      ...tallyPendingEntry(world, leader, index),
      kind: 'few-voters',
      entryTerm: entry.term,
    };
  const copies = countEntryReplicas(index, matchIndexesOf(leader));
  const needed = rulesOf(world).majority(world.servers.length);
  return copies >= needed && entry.term < leader.currentTerm
    ? { ...withLeader, kind: 'earlier-term', entryTerm: entry.term }
    : { ...withLeader, kind: 'few-copies', copies, needed, nodes: numberOfVoters(leader) };
}

/** The last index that the leader knows to be on each node, including itself. */
const matchIndexesOf = ({ log, leadership }: RaftNode) => [
  log.length,
  ...Object.values(leadership?.matchIndex ?? {}),
];
