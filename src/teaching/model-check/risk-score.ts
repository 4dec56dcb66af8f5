import type { RaftReply } from '../../core/raft/messages.js';
import type { RaftNode } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { logContainsEntry } from '../../core/safety/safety-state.js';
import type { ModelState } from './model-state.js';

/** How close a state is to a violation. It guides the random search. */
export type RiskScore = 0 | 1 | 2 | 3;

/**
 * Scores how close a state is to a violation. It mainly checks two invariants of Raft's proof: an acknowledged entry is
 * in the follower's log, and a committed entry is on a majority.
 */
export function riskScoreOf({ servers, late, safety }: ModelState): RiskScore {
  const nodes = servers.map(({ node }) => node);
  const { committed } = safety;
  if (committed.length > 0) {
    const last = committed.at(committed.length);
    const lacking = nodes.filter(({ log }) => !logContainsEntry(log, committed.length, last));
    const ids = lacking.map(({ id }) => id);
    if (lacking.some((node) => hasQuorum(voterSetsOf(node), ids))) return 3;
  }
  if (nodes.some((leader) => hasWrongMatchIndex(leader, nodes))) return 2;
  if (nodes.some((one) => nodes.some((other) => areRivals(one, other)))) return 2;
  const hasStaleMatchIndex = nodes.some(({ rememberedMatch, log }) =>
    Object.values(rememberedMatch ?? {}).some((match) => match > log.length),
  );
  // Detect a delayed acknowledgement of entries that the (former) leader no longer has in its log.
  const confirmed = late === null ? 0 : confirmedIndexOf(late.reply);
  const isOutdated = confirmed > (nodes[late?.from ?? 0]?.log.length ?? 0);
  return hasStaleMatchIndex || isOutdated || late?.request.path === '/timeout_now' ? 1 : 0;
}

/**
 * True if two nodes could both act as leader. Either `one` still leads after transferring leadership while `other`
 * leads a later term, or each node lacks the other's latest configuration entry.
 */
function areRivals(one: RaftNode, other: RaftNode): boolean {
  const hasYielded = one.leadership?.beyond?.hasYielded === true;
  if (hasYielded && other.leadership !== null && other.currentTerm > one.currentTerm) return true;
  return lacksChangeOf(one, other) && lacksChangeOf(other, one);
}

function lacksChangeOf(node: RaftNode, other: RaftNode): boolean {
  const index = other.log.configured?.index ?? 0;
  return index > node.log.start && entryTermAt(node, index) !== entryTermAt(other, index);
}

/** The last index that a reply confirms; 0 if it confirms none. */
const confirmedIndexOf = (reply: RaftReply | null) =>
  reply !== null && 'matchIndex' in reply && typeof reply.matchIndex === 'number'
    ? reply.matchIndex
    : 0;

const entryTermAt = ({ log }: RaftNode, index: number) =>
  log.has(index) ? log.at(index).term : null;

/** True if a leader could commit an entry because it thinks that a follower has it. */
function hasWrongMatchIndex(leader: RaftNode, nodes: readonly RaftNode[]): boolean {
  const { leadership, currentTerm } = leader;
  return (
    leadership !== null &&
    nodes.some((follower) => {
      const match = leadership.matchIndex[follower.id] ?? 0;
      const isInSnapshot = match <= Math.max(leader.log.start, follower.log.start);
      if (isInSnapshot || follower.currentTerm > currentTerm) return false;
      const term = entryTermAt(leader, match);
      return term === null || (term === currentTerm && entryTermAt(follower, match) !== term);
    })
  );
}
