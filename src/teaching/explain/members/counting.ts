import type { Moment } from '../../../core/history/moment.js';
import { configurationOf, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { holdersOf } from '../../../core/raft/quorum.js';
import { isRunning } from '../../../core/server/server.js';
import { isSameSet, type Ids } from './change.js';

/** A leader's count of the copies of the entry at `index` or, if that is null, a node's count of its votes. */
export interface Counting {
  readonly by: NodeId;
  readonly index: number | null;
  readonly ids: Ids;
  readonly refused: Ids;
}

/**
 * The first entry whose copies would commit a leader's configuration, or anything after it. It must be from the
 * leader's own term (§5.4.2). If nothing waits, this is the last entry.
 */
export function awaitedIndex({ log, commitIndex, currentTerm }: RaftNode): number {
  const from = Math.max(commitIndex + 1, log.start + 1, log.configured?.index ?? 0);
  const own = log.slice(from).findIndex(({ term }) => term === currentTerm);
  return own < 0 ? log.length : from + own;
}

/** Nodes that need both sets come first, and among those a leader. */
const rankOf = (node: RaftNode) =>
  2 * configurationOf(node).voters.length + Number(node.leadership !== null);

/** The most important count in a set of voters; null if the set is in no leader's or candidate's configuration. */
export function countingIn(set: Ids, { world, votes }: Moment): Counting | null {
  const active = world.servers
    .filter(isRunning)
    .map(({ node }) => node)
    .filter((node) => node.leadership ?? node.candidacy);
  const [node] = active
    .filter((one) => configurationOf(one).voters.some((own) => isSameSet(own, set)))
    .toSorted((a, b) => rankOf(b) - rankOf(a) || b.currentTerm - a.currentTerm);
  if (node === undefined) return null;
  const { id: by, candidacy, currentTerm } = node;
  if (candidacy !== null)
    return { by, index: null, ids: candidacy.granted, refused: candidacy.refused };
  // With two leaders in one term, their votes matter more than their entries.
  if (active.some((one) => one !== node && one.leadership && one.currentTerm === currentTerm)) {
    const { ballots = [] } = [...votes].find(({ term }) => term === currentTerm) ?? {};
    const won = ballots.filter(({ candidate, state }) => candidate === by && state === 'counted');
    return { by, index: null, ids: won.map(({ voter }) => voter), refused: [] };
  }
  const index = awaitedIndex(node);
  return { by, index, ids: holdersOf(node, index), refused: [] };
}
