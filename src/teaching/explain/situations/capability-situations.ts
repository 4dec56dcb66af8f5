import { firstUncommittedOwnTermIndex } from '../../../core/history/majority-outlook.js';
import { isVoter, membersOf, newestVoterSet } from '../../../core/raft/configuration.js';
import {
  configurationOf,
  hasFixedMembers,
  isPreCandidate,
  termAt,
  type RaftNode,
} from '../../../core/raft/node.js';
import { canLead } from '../../../core/raft/quorum.js';
import { findLeader, type World } from '../../../core/simulation/world.js';
import { areSameVoterSets } from '../members/node-sets.js';
import {
  tallyPendingEntry,
  tallyPerVoterSet,
  downVotersNeededForQuorum,
  isShortOfMajority,
} from '../voter-tallies.js';
import { nodesReachableFrom } from '../../../core/simulation/reachable-nodes.js';
import type { ClusterSituation, CandidateTally } from './situation-types.js';

const rule = 'members';

/** Returns a situation caused by a capability or membership change, or null if Figure 2 alone describes the world. */
export function findCapabilitySituation(world: World): ClusterSituation | null {
  const isFixed = world.servers.every(({ node }) => hasFixedMembers(node));
  if (isFixed && world.capabilities.length === 0) return null;
  const leader = findLeader(world)?.node;
  const to = leader?.leadership?.beyond?.transfer?.to;
  if (leader !== undefined && to !== undefined)
    return { kind: 'handing-over', rule: 'transfer', node: leader.id, to };
  const running = world.servers.flatMap(({ status, node }) => (status === 'up' ? [node] : []));
  const candidates = running
    .filter(({ candidacy }) => candidacy !== null)
    .toSorted((a, b) => b.currentTerm - a.currentTerm);
  if (leader === undefined && (isFixed || areAllServersVoters(world)))
    return canElectLeader(running) ? preVoteSituation(candidates) : null;
  if (isFixed) return null;
  return (
    undoneChangeSituation(world, running) ??
    oneMajoritySituation(candidates) ??
    removedCandidateSituation(world, candidates) ??
    (leader === undefined
      ? leaderlessSituation(world, running, candidates)
      : leaderSituation(world, leader))
  );
}

/** True if every configuration has all servers as its voters, so that elections work as in Figure 2. */
function areAllServersVoters({ servers }: World): boolean {
  const ids = servers.map(({ id }) => id);
  return servers.every(({ node }) => areSameVoterSets(configurationOf(node).voters, [ids]));
}

function canElectLeader(running: readonly RaftNode[]): boolean {
  const ids = running.map(({ id }) => id);
  return running.some(
    (node) => canLead(node) && !tallyPerVoterSet(node, ids).some(isShortOfMajority),
  );
}

/** Describes a pre-vote in progress. Returns null if there is no candidate or a real election has started. */
function preVoteSituation(candidates: readonly RaftNode[]): ClusterSituation | null {
  const [first] = candidates;
  if (first?.candidacy == null || !candidates.every(isPreCandidate)) return null;
  const { id: node, currentTerm, candidacy } = first;
  return { kind: 'asking', rule: 'pre-vote', node, term: candidacy.term, currentTerm };
}

function candidateTallyOf(node: RaftNode): CandidateTally {
  return {
    node: node.id,
    term: node.currentTerm,
    counts: tallyPerVoterSet(node, node.candidacy?.granted ?? []),
  };
}

function oneMajoritySituation(candidates: readonly RaftNode[]): ClusterSituation | null {
  for (const candidate of candidates) {
    const tally = candidateTallyOf(candidate);
    const lacking = tally.counts.find(isShortOfMajority)?.lacking;
    if (lacking === undefined || tally.counts.every(isShortOfMajority)) continue;
    const refused = lacking.filter((id) => candidate.candidacy?.refused.includes(id));
    const silent = lacking.filter((id) => !refused.includes(id));
    return { kind: 'one-majority', rule, ...tally, refused, silent };
  }
  return null;
}

const furthestCommittedIn = ({ servers }: World): RaftNode =>
  servers.reduce((a, b) => (b.node.commitIndex > a.node.commitIndex ? b : a)).node;

function undoneChangeSituation(
  world: World,
  running: readonly RaftNode[],
): ClusterSituation | null {
  const reference = furthestCommittedIn(world);
  const members = membersOf(configurationOf(findLeader(world)?.node ?? reference));
  const usesOverwrittenEntry = ({ log, commitIndex }: RaftNode) => {
    const index = log.configured?.index ?? 0;
    const isComparable =
      commitIndex < index &&
      index <= reference.commitIndex &&
      reference.log.has(index) &&
      log.has(index);
    return isComparable && termAt(log, index) !== termAt(reference.log, index);
  };
  const nodes = running
    .filter((node) => !members.includes(node.id) && isVoter(configurationOf(node), node.id))
    .filter((node) => node.leadership === null && usesOverwrittenEntry(node))
    .map(({ id }) => id);
  return nodes.length > 0 && canElectLeader(running)
    ? { kind: 'change-undone', rule, nodes }
    : null;
}

function removedCandidateSituation(
  world: World,
  candidates: readonly RaftNode[],
): ClusterSituation | null {
  const furthestCommitted = furthestCommittedIn(world);
  const committed = furthestCommitted.log.truncate(furthestCommitted.commitIndex).configured;
  if (committed === null) return null;
  const unaware = candidates.find(
    (node) =>
      !isVoter(committed.configuration, node.id) &&
      isVoter(configurationOf(node), node.id) &&
      node.log.length < committed.index,
  );
  return unaware === undefined ? null : { kind: 'removed', rule, node: unaware.id };
}

function leaderlessSituation(
  world: World,
  running: readonly RaftNode[],
  candidates: readonly RaftNode[],
): ClusterSituation {
  if (!canElectLeader(running)) {
    for (const node of [...running, ...world.servers.map((server) => server.node)]) {
      const down = downVotersNeededForQuorum(world, tallyPerVoterSet(node, []));
      if (down.length > 0) return { kind: 'voters-down', rule, node: node.id, down };
    }
    // Report no server as down: the voters are running, but do not know that they are voters.
    return { kind: 'voters-down', rule, node: running[0]?.id ?? '', down: [] };
  }
  const candidate = candidates.find((node) => !isPreCandidate(node));
  if (candidate === undefined) return preVoteSituation(candidates) ?? { kind: 'no-leader' };
  const ids = candidates
    .filter((node) => !isPreCandidate(node) && node.currentTerm === candidate.currentTerm)
    .map(({ id }) => id);
  return { kind: 'campaign-among-voters', rule, ...candidateTallyOf(candidate), candidates: ids };
}

function leaderSituation(world: World, node: RaftNode): ClusterSituation {
  const { id: leader, log, commitIndex, currentTerm: term, leadership } = node;
  if (log.has(commitIndex + 1)) {
    const index = firstUncommittedOwnTermIndex(node) ?? log.length;
    const entryTerm = log.at(index).term;
    return {
      kind: 'waiting',
      rule,
      ...tallyPendingEntry(world, node, index),
      term,
      entryTerm,
    };
  }
  const catchUp = leadership?.beyond?.catchUp;
  if (catchUp !== undefined)
    return { kind: 'catching-up', rule: 'learners', leader, learners: catchUp.learners };
  const configuration = configurationOf(node);
  const counts = tallyPerVoterSet(node, nodesReachableFrom(world, leader));
  const { learners } = configuration;
  return {
    kind: 'leading',
    rule,
    leader,
    term,
    counts,
    voters: newestVoterSet(configuration),
    learners,
  };
}
