import { numberOfVoters, termAt, type Entry } from '../../../core/raft/node.js';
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
  const votes = world.servers.flatMap(({ node }) =>
    node.currentTerm === term ? (node.votedFor ?? []) : [],
  );
  // A server that got a majority of the votes may have crashed or stepped down since.
  const hasLostWinner = votes.some(
    (winner) =>
      votes.filter((id) => id === winner).length >= needed &&
      candidates.every(({ id }) => id !== winner),
  );
  if (candidates.length === 0 || hasLostWinner) return { kind: 'no-leader' };
  return { kind: 'campaign', candidates: candidates.map(({ id }) => id), term, needed, nodes };
}
