import { isVoter, newVoters } from '../../core/raft/configuration.js';
import { configurationOf, hasFixedMembers, isAsking, type RaftNode } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';
import { leaderOf, type World } from '../../core/simulation/world.js';
import { awaitedBy, countsOf, downIn, isShort } from './counts.js';
import { areSameSets } from './members/change.js';
import { hearersOf } from './reachable-nodes.js';
import type { Situation, Standing } from './situation-types.js';

const rule = 'members';

/** Null if Figure 2 alone describes the world. */
export function capabilitySituationOf(world: World): Situation | null {
  const isFixed = world.servers.every(({ node }) => hasFixedMembers(node));
  if (isFixed && world.capabilities.length === 0) return null;
  const leader = leaderOf(world)?.node;
  const to = leader?.leadership?.beyond?.transfer?.to;
  if (leader !== undefined && to !== undefined)
    return { kind: 'handing-over', rule: 'transfer', node: leader.id, to };
  const up = world.servers.flatMap(({ status, node }) => (status === 'up' ? [node] : []));
  const candidates = up
    .filter(({ candidacy }) => candidacy !== null)
    .toSorted((a, b) => b.currentTerm - a.currentTerm);
  if (leader === undefined && (isFixed || allVote(world)))
    return hasMajority(up) ? asking(candidates) : null;
  if (isFixed) return null;
  return (
    oneMajority(candidates) ??
    removed(world, candidates) ??
    (leader === undefined ? leaderless(world, up, candidates) : ledBy(world, leader))
  );
}

/** Elections then work as in Figure 2. */
function allVote({ servers }: World): boolean {
  const ids = servers.map(({ id }) => id);
  return servers.every(({ node }) => areSameSets(configurationOf(node).voters, [ids]));
}

function hasMajority(up: readonly RaftNode[]): boolean {
  const ids = up.map(({ id }) => id);
  return up.some((node) => canLead(node) && !countsOf(node, ids).some(isShort));
}

/** Null if a real election is in progress. */
function asking(candidates: readonly RaftNode[]): Situation | null {
  const [first] = candidates;
  if (first?.candidacy == null || !candidates.every(isAsking)) return null;
  const { id: node, currentTerm, candidacy } = first;
  return { kind: 'asking', rule: 'pre-vote', node, term: candidacy.term, currentTerm };
}

function standingOf(node: RaftNode): Standing {
  return {
    node: node.id,
    term: node.currentTerm,
    counts: countsOf(node, node.candidacy?.granted ?? []),
  };
}

function oneMajority(candidates: readonly RaftNode[]): Situation | null {
  for (const candidate of candidates) {
    const standing = standingOf(candidate);
    const lacking = standing.counts.find(isShort)?.lacking;
    if (lacking === undefined || standing.counts.every(isShort)) continue;
    const refused = lacking.filter((id) => candidate.candidacy?.refused.includes(id));
    const silent = lacking.filter((id) => !refused.includes(id));
    return { kind: 'one-majority', rule, ...standing, refused, silent };
  }
  return null;
}

function removed({ servers }: World, candidates: readonly RaftNode[]): Situation | null {
  const { node: ahead } = servers.reduce((a, b) =>
    b.node.commitIndex > a.node.commitIndex ? b : a,
  );
  const committed = ahead.log.truncate(ahead.commitIndex).configured;
  if (committed === null) return null;
  const unaware = candidates.find(
    (node) =>
      !isVoter(committed.configuration, node.id) &&
      isVoter(configurationOf(node), node.id) &&
      node.log.length < committed.index,
  );
  return unaware === undefined ? null : { kind: 'removed', rule, node: unaware.id };
}

function leaderless(
  world: World,
  up: readonly RaftNode[],
  candidates: readonly RaftNode[],
): Situation {
  if (!hasMajority(up)) {
    for (const node of [...up, ...world.servers.map((server) => server.node)]) {
      const down = downIn(world, countsOf(node, []));
      if (down.length > 0) return { kind: 'voters-down', rule, node: node.id, down };
    }
    // The voters run, but do not know that they are voters.
    return { kind: 'voters-down', rule, node: up[0]?.id ?? '', down: [] };
  }
  const candidate = candidates.find((node) => !isAsking(node));
  if (candidate !== undefined) return { kind: 'standing', rule, ...standingOf(candidate) };
  return asking(candidates) ?? { kind: 'no-leader' };
}

function ledBy(world: World, node: RaftNode): Situation {
  const { id: leader, log, commitIndex, currentTerm: term, leadership } = node;
  if (log.has(commitIndex + 1)) {
    const entryTerm = log.at(commitIndex + 1).term;
    return { kind: 'waiting', rule, ...awaitedBy(world, node, commitIndex + 1), term, entryTerm };
  }
  const catchUp = leadership?.beyond?.catchUp;
  if (catchUp !== undefined)
    return { kind: 'catching-up', rule: 'learners', leader, learners: catchUp.learners };
  const configuration = configurationOf(node);
  const counts = countsOf(node, hearersOf(world, leader));
  const { learners } = configuration;
  return {
    kind: 'leading',
    rule,
    leader,
    term,
    counts,
    voters: newVoters(configuration),
    learners,
  };
}
