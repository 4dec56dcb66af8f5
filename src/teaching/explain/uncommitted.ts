import {
  clusterSize,
  hasFixedMembers,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import { copiesOf } from '../../core/raft/rules.js';
import { isRunning } from '../../core/server/server.js';
import { leaderOf, rulesOf, serverOf, type World } from '../../core/simulation/world.js';
import { awaitedBy, type Awaited } from './counts.js';

export interface Stored {
  readonly node: NodeId;
  readonly index: number;
  readonly command: string;
  /** Another node has committed it, which this one does not know. */
  readonly isCommitted: boolean;
}

export interface Led extends Stored {
  /** The latest leader. */
  readonly leader: NodeId;
  readonly term: number;
}

/** Why a node does not consider one of its entries committed. */
export type Uncommitted =
  | (Stored & { readonly kind: 'leaderless' })
  /** The leader has committed it, and the node will hear of it. */
  | (Led & { readonly kind: 'untold' })
  /** The leader has committed it, but no longer sends the node anything. */
  | (Led & { readonly kind: 'removed' })
  /** The leader's log has another entry at its index, or none. */
  | (Led & { readonly kind: 'replaced' | 'lacking' })
  | (Led & {
      readonly kind: 'few-copies';
      readonly copies: number;
      readonly needed: number;
      readonly nodes: number;
    })
  /** The members can change, so the voters are named. */
  | (Led & Awaited & { readonly kind: 'few-voters'; readonly entryTerm: number })
  /** The leader only has a snapshot at its index. */
  | (Led & { readonly kind: 'compacted' })
  /** A majority has it, but it must wait for an entry from the leader's own term (§5.4.2). */
  | (Led & { readonly kind: 'earlier-term'; readonly entryTerm: number });

/** Null if the node knows that the entry is committed, or if the node is down. */
export function uncommittedIn(
  world: World,
  id: NodeId,
  index: number,
  wasCommitted: (index: number, entry: Entry) => boolean,
): Uncommitted | null {
  const server = serverOf(world, id);
  if (server === undefined || !isRunning(server)) return null;
  const { node: own } = server;
  if (!own.log.has(index) || index <= own.commitIndex) return null;
  const entry = own.log.at(index);
  const stored = {
    node: id,
    index,
    command: entry.command,
    isCommitted: wasCommitted(index, entry),
  };
  const leader = leaderOf(world)?.node;
  if (leader?.leadership == null) return { ...stored, kind: 'leaderless' };
  const led = { ...stored, leader: leader.id, term: leader.currentTerm };
  if (index > leader.log.length) return { ...led, kind: 'lacking' };
  if (index <= leader.log.start) return { ...led, kind: 'compacted' };
  if (leader.log.at(index).term !== entry.term) return { ...led, kind: 'replaced' };
  if (index <= leader.commitIndex)
    return { ...led, kind: followersOf(leader).includes(id) ? 'untold' : 'removed' };
  if (!hasFixedMembers(leader))
    return {
      ...led,
      ...awaitedBy(world, leader, index),
      kind: 'few-voters',
      entryTerm: entry.term,
    };
  const copies = copiesOf(index, matchesOf(leader));
  const needed = rulesOf(world).majority(world.servers.length);
  return copies >= needed && entry.term < leader.currentTerm
    ? { ...led, kind: 'earlier-term', entryTerm: entry.term }
    : { ...led, kind: 'few-copies', copies, needed, nodes: clusterSize(leader) };
}

/** The last index that the leader knows to be on each node, including itself. */
const matchesOf = ({ log, leadership }: RaftNode) => [
  log.length,
  ...Object.values(leadership?.matchIndex ?? {}),
];
