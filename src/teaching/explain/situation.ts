import { clusterSize, termAt, type Entry, type NodeId } from '../../core/raft/node.js';
import { copiesOf } from '../../core/raft/rules.js';
import { isRunning } from '../../core/server/server.js';
import { leaderOf, rulesOf, type World } from '../../core/simulation/world.js';
import { capabilitySituationOf } from './capability-situations.js';
import { hearersOf } from './reachable-nodes.js';
import type { Situation } from './situation-types.js';

/**
 * Describes a world in which nothing new has happened. `wasCommitted` tells whether any leader has committed an entry,
 * which a later leader may not know.
 */
export function situationOf(
  world: World,
  wasCommitted: (index: number, entry: Entry) => boolean = () => false,
): Situation {
  const beyond = capabilitySituationOf(world);
  if (beyond !== null) return beyond;
  const nodes = world.servers.length;
  const needed = rulesOf(world).majority(nodes);
  const up = world.servers.filter(({ status }) => status === 'up').length;
  if (up < needed) return { kind: 'no-majority', up, needed };
  const leader = leaderOf(world)?.node;
  if (leader?.leadership == null) return campaignIn(world, needed);
  const { id, log, commitIndex, currentTerm: term } = leader;
  const index = commitIndex + 1;
  if (index > log.length) {
    const { length: hearers } = hearersOf(world, id);
    return hearers < needed
      ? { kind: 'unheard', leader: id, term, hearers, nodes }
      : { kind: 'steady', leader: id, term, followers: followersOf(world, id, term), nodes };
  }
  const matches = [log.length, ...Object.values(leader.leadership.matchIndex)];
  const isWithheld = (at: number) =>
    at <= log.length && copiesOf(at, matches) >= needed && termAt(log, at) < term;
  if (!isWithheld(index)) {
    const [{ command }, copies] = [log.at(index), copiesOf(index, matches)];
    return { kind: 'replicating', command, copies, needed, nodes: clusterSize(leader) };
  }
  let last = index;
  while (isWithheld(last + 1)) last++;
  const entry = log.at(last);
  return {
    kind: 'withheld',
    command: entry.command,
    entryTerm: entry.term,
    leader: id,
    term,
    isCommitted: wasCommitted(last, entry),
  };
}

function followersOf({ servers }: World, leader: NodeId, term: number): readonly NodeId[] {
  return servers
    .filter((server) => isRunning(server) && server.id !== leader)
    .filter(({ node }) => node.leaderId === leader && node.currentTerm === term)
    .map(({ id }) => id);
}

function campaignIn(world: World, needed: number): Situation {
  const nodes = world.servers.length;
  const term = Math.max(...world.servers.map(({ node }) => node.currentTerm));
  if (term === 0) return { kind: 'not-begun', nodes };
  const candidates = world.servers
    .map(({ node }) => node)
    .filter(({ candidacy, currentTerm }) => candidacy?.term === term && currentTerm === term);
  const [first] = candidates;
  if (first === undefined) return { kind: 'no-leader' };
  const votes = world.servers.flatMap(({ node }) =>
    node.currentTerm === term && node.votedFor !== null ? [node.votedFor] : [],
  );
  const votesFor = (one: NodeId) => votes.filter((id) => id === one).length;
  const canWin = candidates.some(({ id, candidacy }) => {
    const known = Math.max(votesFor(id), candidacy?.granted.length ?? 0);
    return known + nodes - votes.length >= needed;
  });
  if (canWin) return { kind: 'campaign', candidate: first.id, term, needed, nodes };
  // A candidate won this term but has crashed since.
  return votes.some((id) => votesFor(id) >= needed)
    ? { kind: 'no-leader' }
    : { kind: 'split', candidates: candidates.map(({ id }) => id), term, needed, nodes };
}
