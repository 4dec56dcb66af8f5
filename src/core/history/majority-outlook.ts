/* Decides whether an election, a write or a read can still get its majority, if no fault is repaired. */
import type { NodeId, RaftNode } from '../raft/node.js';
import { hasQuorum, nodesWithEntry, voterSetsOf } from '../raft/quorum.js';
import type { Exchange } from '../simulation/exchange.js';
import { mayBeUp, type RaftServer } from '../server/raft-server.js';
import { nodesReachableFrom } from '../simulation/reachable-nodes.js';
import { findServer, linkName, rulesOf, type World } from '../simulation/world.js';

/**
 * - `possible`: the positive replies that were received, are in flight or can still be given are a majority.
 * - `refused`: a majority has replied or can reply, but too many of those replies are negative.
 * - `out-of-reach`: crashes, frozen servers or cut links leave too few servers that reply at all.
 */
export type MajorityOutlook = 'possible' | 'refused' | 'out-of-reach';

/** What a leader needs a majority for: the entry at an index, or the heartbeats that confirm a read. */
type LeaderGoal = { readonly index: number } | { readonly round: number };

/** The servers that have refused a candidate, including those whose replies have not reached it. */
type KnownRefusals = { readonly refusedBy: readonly NodeId[] };

/**
 * Returns the outlook of a candidate's election, or of a leader's goal. Without a goal, it is the best outlook among
 * everything that the leader is waiting for.
 */
export function majorityOutlookOf(
  world: World,
  id: NodeId,
  about?: LeaderGoal | KnownRefusals,
): MajorityOutlook {
  const [goal, refusedBy] =
    about && 'refusedBy' in about ? [undefined, about.refusedBy] : [about, []];
  const server = findServer(world, id);
  if (server === undefined || !mayBeUp(server)) return 'out-of-reach';
  const { node } = server;
  const [voters, rules] = [voterSetsOf(node), rulesOf(world)];
  const reachable = world.servers.filter((other) => canReplyTo(world, other, id));
  const refused = [...(node.candidacy?.refused ?? []), ...refusedBy];
  const willing = reachable.filter(
    (other) => other.node.currentTerm <= node.currentTerm && !refused.includes(other.id),
  );
  // In a working cluster, this spares the search through all messages in flight.
  if (hasQuorum(voters, idsOf(willing), rules)) return 'possible';
  const isMajority = (...groups: readonly (readonly NodeId[])[]): boolean =>
    hasQuorum(voters, [...new Set(groups.flat())], rules);
  const replies = world.exchanges.filter((one) => isReplyOnItsWay(one, node));
  const supporters =
    node.leadership === null
      ? [votersFor(node, replies)]
      : (goal === undefined ? oldestGoalsOf(node) : [goal]).map((one) =>
          confirmersOf(node, one, replies),
        );
  if (supporters.some((yes) => isMajority(yes, idsOf(willing)))) return 'possible';
  return supporters.some((yes) => isMajority(yes, refused, idsOf(reachable)))
    ? 'refused'
    : 'out-of-reach';
}

export const isMajorityOutOfReach = (world: World, id: NodeId, goal?: LeaderGoal): boolean =>
  majorityOutlookOf(world, id, goal) === 'out-of-reach';

/** Why a majority is out of reach: too few servers get the requests, or enough do but their replies are lost. */
export type MissingMajority = 'no-majority' | 'no-replies';

/** Says in which direction a server's majority is missing. */
export function missingMajorityOf(world: World, node: RaftNode): MissingMajority {
  const reached = nodesReachableFrom(world, node.id);
  return hasQuorum(voterSetsOf(node), reached, rulesOf(world)) ? 'no-replies' : 'no-majority';
}

/** A real server that the page cannot reach may still be running, so it counts as able to reply. */
export const canReplyTo = ({ cuts }: World, server: RaftServer, caller: NodeId): boolean =>
  mayBeUp(server) &&
  !cuts.includes(linkName(server.id, caller)) &&
  !cuts.includes(linkName(caller, server.id));

const idsOf = (servers: readonly RaftServer[]): readonly NodeId[] => servers.map(({ id }) => id);

const isReplyOnItsWay = (
  { from, phase, lost, abandoned, request }: Exchange,
  node: RaftNode,
): boolean =>
  from === node.id &&
  phase === 'reply' &&
  lost === null &&
  !abandoned &&
  'term' in request &&
  request.term === (node.candidacy?.term ?? node.currentTerm);

function votersFor(
  { candidacy, currentTerm }: RaftNode,
  replies: readonly Exchange[],
): readonly NodeId[] {
  if (candidacy === null) return [];
  const path = candidacy.term > currentTerm ? '/pre_vote' : '/request_vote';
  const coming = replies.filter((one) => one.path === path && one.reply?.body?.voteGranted);
  return [...candidacy.granted, ...coming.map(({ to }) => to)];
}

/**
 * Returns the index of the leader's first entry after commitIndex from its own term, or null. Copies of older entries
 * commit nothing (§5.4.2).
 */
export function firstUncommittedOwnTermIndex({
  log,
  commitIndex,
  currentTerm,
}: RaftNode): number | null {
  for (let index = commitIndex + 1; log.has(index); index++)
    if (log.at(index).term >= currentTerm) return index;
  return null;
}

/** A leader's oldest read, and its first entry that copies can commit. That may be an entry that it has yet to append. */
function oldestGoalsOf(leader: RaftNode): readonly LeaderGoal[] {
  const { log, leadership } = leader;
  const commitIndex = Math.max(leader.commitIndex, log.start);
  const index =
    firstUncommittedOwnTermIndex({ ...leader, commitIndex }) ??
    Math.max(commitIndex, log.length) + 1;
  return [{ index }, ...(leadership?.beyond?.reads.slice(0, 1) ?? [])];
}

function confirmersOf(
  leader: RaftNode,
  goal: LeaderGoal,
  replies: readonly Exchange[],
): readonly NodeId[] {
  const coming = replies.filter((one) => confirms(one, goal)).map(({ to }) => to);
  if ('index' in goal) return [...nodesWithEntry(leader, goal.index), ...coming];
  const heard = Object.entries(leader.leadership?.beyond?.heardRound ?? {});
  return [...heard.filter(([, round]) => round >= goal.round).map(([id]) => id), ...coming];
}

function confirms({ path, request, reply }: Exchange, goal: LeaderGoal): boolean {
  if (path === '/request' || reply?.body == null || reply.body.term > request.term) return false;
  if ('round' in goal) return 'readRound' in request && (request.readRound ?? 0) >= goal.round;
  return (
    path === '/append_entries' &&
    reply.body.success &&
    request.prevLogIndex + request.entries.length >= goal.index
  );
}
