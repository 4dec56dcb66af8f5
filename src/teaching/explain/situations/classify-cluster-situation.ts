import { nodesAbsentFromElection } from '../../../core/history/election-reach.js';
import { numberOfVoters, termAt, type Entry, type NodeId } from '../../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../../core/raft/quorum.js';
import { countEntryReplicas } from '../../../core/raft/rules.js';
import { findLeader, rulesOf, type World } from '../../../core/simulation/world.js';
import { findCapabilitySituation } from './capability-situations.js';
import {
  isConnectedToMajority,
  nodesReachableFrom,
} from '../../../core/simulation/reachable-nodes.js';
import type { ClusterSituation } from './situation-types.js';
import { findLeaderUnreachableFromPage } from './unseen-leader.js';
import {
  firstUncommittedOwnTermIndex,
  isMajorityOutOfReach,
} from '../../../core/history/majority-outlook.js';

/**
 * Describes a world in which nothing new has happened. `isCommitted` tells whether an entry is committed, which the
 * leader may not know.
 */
export function classifySituation(
  world: World,
  isCommitted: (index: number, entry: Entry) => boolean = () => false,
): ClusterSituation {
  return splitAmongMajority(world) ?? situationOfAllServers(world, isCommitted);
}

/**
 * Returns the split vote among the servers that can elect a leader, if there is one. A server outside their majority
 * must not hide it by still leading an earlier term, or by having reached a later one.
 */
function splitAmongMajority(world: World): ClusterSituation | null {
  if (world.cuts.length === 0) return null;
  const majority = world.servers.filter(({ id }) => isConnectedToMajority(world, id));
  const term = Math.max(...majority.map(({ node }) => node.currentTerm));
  if (!majority.some(({ node }) => node.candidacy?.term === term)) return null;
  const servers = world.servers.map((server) =>
    majority.includes(server) || server.node.currentTerm === term
      ? server
      : { ...server, node: { ...server.node, leadership: null, currentTerm: 0 } },
  );
  const situation = situationOfAllServers({ ...world, servers }, () => false);
  return situation.kind === 'split' ? situation : null;
}

function situationOfAllServers(
  world: World,
  isCommitted: (index: number, entry: Entry) => boolean,
): ClusterSituation {
  const unseen = findLeaderUnreachableFromPage(world);
  if (unseen !== null) return { kind: 'unseen-leader', ...unseen };
  const special =
    partlySeenSituation(world) ?? noRepliesSituation(world) ?? findCapabilitySituation(world);
  if (special !== null) return special;
  const nodes = world.servers.length;
  const needed = rulesOf(world).majority(nodes);
  const up = world.servers.filter(({ status }) => status === 'up').length;
  const { node: leader, status } = findLeader(world) ?? {};
  if (up < needed) {
    const canRemoveOne =
      status === 'up' && up * 2 === nodes && world.capabilities.includes('single-server');
    return { kind: 'no-majority', up, needed, ...(canRemoveOne && { canRemoveOne }) };
  }
  if (leader?.leadership == null) return electionSituation(world, needed);
  const { id, log, commitIndex, currentTerm: term } = leader;
  const { length: reached } = nodesReachableFrom(world, id);
  const isUnheard = reached < needed && isMajorityOutOfReach(world, id);
  const matches = [log.length, ...Object.values(leader.leadership.matchIndex)];
  const isWithheld = (at: number) =>
    at <= log.length && countEntryReplicas(at, matches) >= needed && termAt(log, at) < term;
  const isOnMajority = isWithheld(commitIndex + 1);
  const index = firstUncommittedOwnTermIndex(leader);
  if (index !== null && !isOnMajority) {
    const [{ command }, copies] = [log.at(index), countEntryReplicas(index, matches)];
    const counts = { copies, needed, nodes: numberOfVoters(leader) };
    return {
      kind: 'replicating',
      leader: id,
      index,
      command,
      ...counts,
      ...(isUnheard && { isUnheard }),
    };
  }
  if (isUnheard && !isOnMajority) return { kind: 'unheard', leader: id, term, reached, nodes };
  if (commitIndex >= log.length) return { kind: 'steady', leader: id, term, nodes };
  let last = isOnMajority ? commitIndex : log.length;
  while (isWithheld(last + 1)) last++;
  const entry = log.at(last);
  return {
    kind: 'withheld',
    index: last,
    isOnMajority,
    command: entry.command,
    entryTerm: entry.term,
    leader: id,
    term,
    isCommitted: isCommitted(last, entry),
  };
}

/**
 * Describes a live cluster whose majority depends on servers that the page cannot reach, which may still be running.
 * Returns null otherwise.
 */
function partlySeenSituation(world: World): ClusterSituation | null {
  const unseen = world.servers.filter(({ status }) => status === 'unreachable').map(({ id }) => id);
  if (unseen.length === 0) return null;
  const leader = findLeader(world);
  const contenders = leader === null ? world.servers : [leader];
  if (contenders.some(({ id }) => isConnectedToMajority(world, id))) return null;
  const leading = leader && { leader: leader.id, term: leader.node.currentTerm };
  return { kind: 'partly-seen', unseen, leading };
}

function noRepliesSituation(world: World): ClusterSituation | null {
  const leader = world.cuts.length === 0 ? undefined : findLeader(world)?.node;
  if (leader === undefined || !isMajorityOutOfReach(world, leader.id)) return null;
  const reached = nodesReachableFrom(world, leader.id);
  const followers = world.servers
    .filter(({ id, node }) => reached.includes(id) && node.currentTerm <= leader.currentTerm)
    .map(({ id }) => id);
  const hasRival = world.servers.some(
    ({ id }) => !followers.includes(id) && isConnectedToMajority(world, id),
  );
  return hasQuorum(voterSetsOf(leader), followers) && !hasRival
    ? { kind: 'no-replies', leader: leader.id }
    : null;
}

function electionSituation(world: World, needed: number): ClusterSituation {
  const nodes = world.servers.length;
  const term = Math.max(...world.servers.map(({ node }) => node.currentTerm));
  if (term === 0) return { kind: 'not-begun', nodes };
  if (world.cuts.length > 0 && !world.servers.some(({ id }) => isConnectedToMajority(world, id)))
    return { kind: 'disconnected', needed, nodes };
  const candidates = world.servers
    .map(({ node }) => node)
    .filter(({ candidacy, currentTerm }) => candidacy?.term === term && currentTerm === term);
  if (candidates.length === 0) return { kind: 'no-leader' };
  const votes = world.servers.flatMap(({ node }) =>
    node.currentTerm === term && node.votedFor !== null ? [node.votedFor] : [],
  );
  const votesFor = (candidate: NodeId) => votes.filter((id) => id === candidate).length;
  const mostVotes = Math.max(
    ...candidates.map(({ id, candidacy }) =>
      Math.max(votesFor(id), candidacy?.granted.length ?? 0),
    ),
  );
  const bestResult = mostVotes + nodes - votes.length;
  const election = { candidates: candidates.map(({ id }) => id), term, needed, nodes };
  const selfVoters = world.servers
    .filter(({ id, node }) => node.currentTerm === term && node.votedFor === id)
    .map(({ id }) => id);
  const split = { kind: 'split', ...election, selfVoters } as const;
  const canReachMajority = candidates.some(({ id }) => !isMajorityOutOfReach(world, id));
  // Servers that are known only from log files may not be the whole cluster.
  if (world.servers.some(({ unrecorded }) => unrecorded)) return { kind: 'campaign', ...election };
  if (bestResult >= needed) {
    const absent = nodesAbsentFromElection(world, election.candidates);
    const without = world.servers
      .filter(
        ({ id, node }) =>
          absent.includes(id) && (node.currentTerm < term || node.votedFor === null),
      )
      .map(({ id }) => id);
    return candidates.length > 1 && canReachMajority && bestResult - without.length < needed
      ? { ...split, without }
      : { kind: 'campaign', ...election };
  }
  // If a server has a majority of the votes, the vote was not split. That server has since crashed or stepped down, so
  // report a missing leader.
  return votes.some((id) => votesFor(id) >= needed) ? { kind: 'no-leader' } : split;
}
