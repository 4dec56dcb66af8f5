import type { Moment } from '../../../core/history/moment.js';
import { configurationOf, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { nodesWithEntry } from '../../../core/raft/quorum.js';
import { isServerRunning } from '../../../core/server/raft-server.js';
import { isSameNodeSet, type NodeIds } from './node-sets.js';

/**
 * The progress of node `by` towards a majority. It counts copies of the entry at `index`, or votes if `index` is null.
 */
export interface QuorumProgress {
  readonly by: NodeId;
  readonly index: number | null;
  readonly ids: NodeIds;
  readonly refused: NodeIds;
}

/**
 * Returns the index of the entry whose copies the leader is counting. This is the first uncommitted entry from the
 * leader's term (§5.4.2), searching from the latest configuration entry.
 *
 * Returns the last index if everything is committed, and null if only entries from older terms are uncommitted.
 */
export function indexAwaitingCommit({ log, commitIndex, currentTerm }: RaftNode): number | null {
  const from = Math.max(commitIndex + 1, log.start + 1, log.configured?.index ?? 0);
  const ownTermOffset = log.slice(from).findIndex(({ term }) => term === currentTerm);
  if (ownTermOffset >= 0) return from + ownTermOffset;
  return commitIndex < log.length ? null : log.length;
}

/** Ranks nodes for display: those with a joint configuration first, and then leaders before candidates. */
const priorityOf = (node: RaftNode) =>
  2 * configurationOf(node).voters.length + Number(node.leadership !== null);

/**
 * Returns the highest-priority count of votes or copies in a voter set, or null if no leader or candidate uses the set.
 */
export function quorumProgressIn(
  voterSet: NodeIds,
  { world, votes }: Moment,
): QuorumProgress | null {
  const active = world.servers
    .filter(isServerRunning)
    .map(({ node }) => node)
    .filter((node) => node.leadership ?? node.candidacy);
  const [node] = active
    .filter((other) =>
      configurationOf(other).voters.some((voters) => isSameNodeSet(voters, voterSet)),
    )
    .toSorted((a, b) => priorityOf(b) - priorityOf(a) || b.currentTerm - a.currentTerm);
  if (node === undefined) return null;
  const { id: by, candidacy, currentTerm } = node;
  if (candidacy !== null)
    return { by, index: null, ids: candidacy.granted, refused: candidacy.refused };
  // If two leaders share a term, count the votes that elected this leader instead of the copies of an entry.
  const isRival = (other: RaftNode) =>
    other !== node && other.leadership !== null && other.currentTerm === currentTerm;
  if (active.some(isRival)) {
    const { ballots = [] } = [...votes].find(({ term }) => term === currentTerm) ?? {};
    const countedBallots = ballots.filter(
      ({ candidate, state }) => candidate === by && state === 'counted',
    );
    return { by, index: null, ids: countedBallots.map(({ voter }) => voter), refused: [] };
  }
  const index = indexAwaitingCommit(node);
  return index === null ? null : { by, index, ids: nodesWithEntry(node, index), refused: [] };
}
