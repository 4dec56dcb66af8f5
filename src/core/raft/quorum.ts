import { isVoter, membersOf, type VoterSets } from './configuration.js';
import { configurationOf, hasFixedMembers, type NodeId, type RaftNode } from './node.js';
import { FIGURE_2_RULES, type Rules } from './rules.js';

export type { VoterSets };

/** Returns the sets in which a node needs a majority: the voters of its configuration, unless its rules have a bug. */
export function voterSetsOf(node: RaftNode, rules: Rules = FIGURE_2_RULES): VoterSets {
  const { voters, learners } = configurationOf(node);
  if (hasFixedMembers(node)) return voters;
  // [bug hook] Correct Raft returns `voters` here too.
  const sets = rules.needsBothMajorities() ? voters : [[...new Set(voters.flat())]];
  return rules.countsLearners() ? sets.map((set) => [...new Set([...set, ...learners])]) : sets;
}

/** Returns the servers that get a leader's entries. */
export function followersOf(node: RaftNode): readonly NodeId[] {
  return hasFixedMembers(node) ? node.peers : otherMembersOf(node);
}

const otherMembersOf = (node: RaftNode) =>
  membersOf(configurationOf(node)).filter((id) => id !== node.id);

/** Returns the servers that a candidate asks for their votes. */
export function otherVotersOf(node: RaftNode, rules: Rules = FIGURE_2_RULES): readonly NodeId[] {
  const sets = voterSetsOf(node, rules);
  return followersOf(node).filter((id) => sets.some((set) => set.includes(id)));
}

/**
 * Decides if a node can start elections and lead. A removed voter can until it knows that its removal is committed,
 * because its log may be needed (D§4.2.2).
 */
export function canLead(node: RaftNode, rules: Rules = FIGURE_2_RULES): boolean {
  const { id, log, commitIndex } = node;
  const configuration = configurationOf(node);
  if (isVoter(configuration, id)) return true;
  // [bug hook] In correct Raft, being a learner does not allow a node to start elections.
  if (configuration.learners.includes(id) && rules.learnerCampaigns()) return true;
  const index = log.configured?.index ?? 0;
  return index > commitIndex && isVoter(configurationOf(node, index - 1), id);
}

/** Decides if these servers are a majority of each set. A server that is listed twice counts twice. */
export function hasQuorum(
  voters: VoterSets,
  ids: readonly NodeId[],
  rules: Pick<Rules, 'majority'> = FIGURE_2_RULES,
): boolean {
  return voters.every((set) => countIn(set, ids) >= rules.majority(set.length));
}

const countIn = (set: readonly NodeId[], ids: readonly NodeId[]) =>
  ids.reduce((count, id) => (set.includes(id) ? count + 1 : count), 0);

/** Returns the voters that are not in `others`, without duplicates. */
export const votersExcept = (node: RaftNode, others: readonly NodeId[]): readonly NodeId[] =>
  [...new Set(voterSetsOf(node).flat())].filter((id) => !others.includes(id));

/** Checks whether the voters that have not refused a candidate are too few to elect it. */
export const isOutvoted = (candidate: RaftNode, refusing: readonly NodeId[]): boolean =>
  !hasQuorum(voterSetsOf(candidate), votersExcept(candidate, refusing));

/** Votes, copies or replies from one set of voters. */
export interface QuorumTally {
  readonly count: number;
  readonly needed: number;
  readonly size: number;
}

export function tallyVoterSet(set: readonly NodeId[], ids: readonly NodeId[]): QuorumTally {
  return {
    count: countIn(set, ids),
    needed: FIGURE_2_RULES.majority(set.length),
    size: set.length,
  };
}

/**
 * The fields that a fact adds when the members can change. Its own counts refer to the new voters, and in a joint
 * configuration, `old` has the counts for the old voters.
 */
export interface OldVotersTallyField {
  readonly old?: QuorumTally;
  /** Set unless the members are fixed: there may be servers that do not count. */
  readonly ofVoters?: true;
}

/** Counts these servers against a node's configuration, for a fact. */
export function tallyQuorum(
  node: RaftNode,
  ids: readonly NodeId[],
): QuorumTally & { readonly joint: OldVotersTallyField } {
  const [first = [], second] = voterSetsOf(node);
  const { count, needed, size } = tallyVoterSet(second ?? first, ids);
  if (hasFixedMembers(node)) return { count, needed, size, joint: {} };
  const joint: OldVotersTallyField =
    second === undefined ? { ofVoters: true } : { ofVoters: true, old: tallyVoterSet(first, ids) };
  return { count, needed, size, joint };
}

/** Returns the matchIndex of each server in a set. For the leader itself, that is its last index. */
export function matchIndexesOf(
  set: readonly NodeId[],
  { id: leader, log, leadership }: RaftNode,
): readonly number[] {
  return set.map((id) => (id === leader ? log.length : (leadership?.matchIndex[id] ?? 0)));
}

/** Returns the servers that have the entry at an index, as far as the leader knows. */
export function nodesWithEntry(leader: RaftNode, index: number): readonly NodeId[] {
  const members = [leader.id, ...followersOf(leader)];
  const matches = matchIndexesOf(members, leader);
  return members.filter((_, i) => (matches[i] ?? 0) >= index);
}
