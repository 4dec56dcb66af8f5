import type { RaftReply } from '../../core/raft/messages.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { lastLogTerm, type RaftNode } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { logContainsEntry } from '../../core/safety/safety-state.js';
import type { ModelMessage, ModelState } from './model-state.js';

/** Something in a state that can be part of the way to a violation. */
interface RiskSign {
  /** How close the sign is to a violation. */
  readonly score: number;
  readonly isShownBy: (nodes: readonly RaftNode[], state: ModelState) => boolean;
}

/** The stages of the paper's Figure 8, which correct Raft passes through too. */
const FIGURE_8_SIGNS: readonly RiskSign[] = [
  { score: 1, isShownBy: (nodes) => somePair(nodes, haveConflict) },
  {
    score: 1,
    isShownBy: (nodes) =>
      somePair(
        nodes,
        (one, other) =>
          haveConflict(one, other) &&
          one.log.length > other.log.length &&
          lastLogTerm(one.log) < lastLogTerm(other.log),
      ),
  },
  { score: 2, isShownBy: (nodes) => nodes.some((node) => canReplaceMajorityEntry(node, nodes)) },
  { score: 1, isShownBy: (nodes, { late }) => awaitsAcknowledgement(nodes, late) },
];

/** These mainly break invariants of Raft's proof: an acknowledged entry is stored, and a committed one is on a majority. */
const DANGER_SIGNS: readonly RiskSign[] = [
  { score: 5, isShownBy: (_, { late }) => late !== null && isOccasionalRequest(late) },
  { score: 5, isShownBy: (nodes, { late }) => hasOutdatedAcknowledgement(nodes, late) },
  { score: 6, isShownBy: (nodes) => nodes.some((leader) => hasWrongMatchIndex(leader, nodes)) },
  { score: 6, isShownBy: (nodes) => somePair(nodes, areRivals) },
  { score: 8, isShownBy: lacksCommittedEntryOnMajority },
];

/** Most bugs in reads, leases and membership changes need an old leader that has not noticed its successor. */
const TWO_LEADERS: RiskSign = {
  score: 1,
  isShownBy: (nodes) => nodes.filter(({ leadership }) => leadership !== null).length > 1,
};

const SIGNS_WITH_FIGURE_8 = [...DANGER_SIGNS, ...FIGURE_8_SIGNS];
const SIGNS_WITHOUT_FIGURE_8 = [...DANGER_SIGNS, TWO_LEADERS];

/** The signs of risk in a state, as a bit mask, and the sum of their scores. They guide the random search. */
export interface Risk {
  readonly signs: number;
  readonly score: number;
}

export function riskOf(state: ModelState, followsFigure8: boolean): Risk {
  const nodes = state.servers.map(({ node }) => node);
  let [signs, score] = [0, 0];
  (followsFigure8 ? SIGNS_WITH_FIGURE_8 : SIGNS_WITHOUT_FIGURE_8).forEach((sign, i) => {
    if (!sign.isShownBy(nodes, state)) return;
    signs |= 1 << i;
    score += sign.score;
  });
  return { signs, score };
}

/** True for the requests that are rare, and that change their receiver a lot. */
export const isOccasionalRequest = ({ request: { path }, reply }: ModelMessage): boolean =>
  reply === null && (path === '/timeout_now' || path === '/install_snapshot');

const somePair = (
  nodes: readonly RaftNode[],
  test: (one: RaftNode, other: RaftNode) => boolean,
): boolean => nodes.some((one) => nodes.some((other) => one !== other && test(one, other)));

/** True if neither log is a prefix of the other. */
function haveConflict(one: RaftNode, other: RaftNode): boolean {
  const index = Math.min(one.log.length, other.log.length);
  const [term, otherTerm] = [entryTermAt(one, index), entryTermAt(other, index)];
  return term !== null && otherTerm !== null && term !== otherTerm;
}

/** True if a majority has entries that conflict with a node's log, and would still vote for that node. */
function canReplaceMajorityEntry(node: RaftNode, nodes: readonly RaftNode[]): boolean {
  const outvoted = nodes.filter(
    (other) => lastLogTerm(other.log) < lastLogTerm(node.log) && haveConflict(node, other),
  );
  return outvoted.length >= FIGURE_2_RULES.majority(nodes.length);
}

/** True if a delayed reply acknowledges entries that another server could still replace. */
function awaitsAcknowledgement(nodes: readonly RaftNode[], late: ModelMessage | null): boolean {
  const leader = nodes[late?.from ?? -1];
  if (leader === undefined || confirmedIndexOf(late?.reply ?? null) <= leader.commitIndex)
    return false;
  return nodes.some(
    (node) => lastLogTerm(node.log) > lastLogTerm(leader.log) && haveConflict(node, leader),
  );
}

/** True if a former leader remembers, or will still receive, an acknowledgement of entries that it no longer has. */
function hasOutdatedAcknowledgement(
  nodes: readonly RaftNode[],
  late: ModelMessage | null,
): boolean {
  if (late !== null && confirmedIndexOf(late.reply) > (nodes[late.from]?.log.length ?? 0))
    return true;
  return nodes.some(({ rememberedMatch, log }) =>
    Object.values(rememberedMatch ?? {}).some((match) => match > log.length),
  );
}

function lacksCommittedEntryOnMajority(
  nodes: readonly RaftNode[],
  { safety: { committed } }: ModelState,
): boolean {
  if (committed.length === 0) return false;
  const last = committed.at(committed.length);
  const lacking = nodes.filter(({ log }) => !logContainsEntry(log, committed.length, last));
  const ids = lacking.map(({ id }) => id);
  return lacking.some((node) => hasQuorum(voterSetsOf(node), ids));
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
