import { isFaultOrRepair } from '../../core/history/fault-facts.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { canLead, voterSetsOf, votersExcept } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import {
  findAllLeaders,
  findServer,
  linkName,
  rulesOf,
  type World,
} from '../../core/simulation/world.js';
import type { RunEvent } from '../annotations/annotation-types.js';
import { canAnyServerLead } from '../episodes/open-question.js';
import { classifySituation } from '../explain/situations/classify-cluster-situation.js';
import { isConnectedToMajority, nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import {
  isMajorityOutOfReach,
  missingMajorityOf,
  type MissingMajority,
} from '../../core/history/majority-outlook.js';
import { recentCalls } from '../../core/history/record/client-calls.js';

export interface StoppedServers {
  readonly down: readonly NodeId[];
  readonly frozen: readonly NodeId[];
}

/** The reason why an election or a request cannot succeed for now. */
export type Obstacle =
  /** A client's request waits at a frozen server. */
  | { readonly kind: 'frozen'; readonly node: NodeId }
  /** One server cannot exchange messages with a majority. */
  | (StoppedServers & {
      readonly kind: 'minority';
      readonly node: NodeId;
      readonly reason: MissingMajority;
      /** The running voters whose link is cut in both directions, only towards them, and only back. */
      readonly cutOff: readonly NodeId[];
      readonly unreached: readonly NodeId[];
      readonly unheard: readonly NodeId[];
      /** True if the server is a leader whose heartbeats keep the others from electing another. */
      readonly preventsElection: boolean;
    })
  /** No server can. `isNew` is true if the span's events caused this. */
  | (StoppedServers & {
      readonly kind: 'no-majority';
      readonly hasCuts: boolean;
      readonly isNew: boolean;
    });

/** Finds what keeps an event's request or vote from succeeding, or the majority that a fault has just ended. */
export function findObstacle(event: RunEvent): Obstacle | null {
  const { before, after } = event;
  if (!canCountMajorities(after)) return null;
  const { facts } = after.event;
  if (facts.some(isFaultOrRepair)) return findEndedMajority(before, after);
  for (const fact of facts) {
    if (fact.kind === 'command-refused' && fact.reason === 'no-leader') return noMajority(after);
    if (fact.kind === 'client-asked' || (fact.kind === 'client-answered' && isUnserved(fact)))
      return obstacleOfRequest(event, fact);
    if (fact.kind === 'vote-granted' || fact.kind === 'pre-vote-granted')
      return obstacleOfVote(event, fact);
  }
  return null;
}

/** True if a client gets an error or gives up. A refused or broken connection has a crash as its cause. */
const isUnserved = ({ answer }: FactOfKind<'client-answered'>): boolean =>
  'error' in answer || ('failure' in answer && answer.failure === 'timed-out');

/** Finds that a candidate cannot hear this vote, or enough others. If a leader steps down to vote, that matters more. */
function obstacleOfVote(
  { before, after }: RunEvent,
  { node, candidate, term }: FactOfKind<'vote-granted' | 'pre-vote-granted'>,
): Obstacle | null {
  const isWaiting = findServer(after, candidate)?.node.candidacy?.term === term;
  if (!isWaiting || findServer(before, node)?.node.leadership !== null) return null;
  const obstacle = minority(after, candidate);
  return obstacle?.reason === 'no-replies' && obstacle.unheard.includes(node) ? obstacle : null;
}

/** Finds what keeps one server from exchanging messages with a majority. */
export const findMinorityOf = (world: World, id: NodeId): Obstacle | null =>
  canCountMajorities(world) ? minority(world, id) : null;

/** False if the page cannot see every server, or if an edit has changed the size of a majority. */
function canCountMajorities(world: World): boolean {
  const sizes = world.servers.flatMap(({ node }) => voterSetsOf(node).map(({ length }) => length));
  return (
    world.servers.every(({ status }) => status !== 'unreachable') &&
    sizes.every((size) => rulesOf(world).majority(size) === FIGURE_2_RULES.majority(size))
  );
}

function findEndedMajority(before: World, after: World): Obstacle | null {
  if (!canAnyServerLead(after)) return canAnyServerLead(before) ? noMajority(after, true) : null;
  const leader = findAllLeaders(after).find(
    ({ id }) => isConnectedToMajority(before, id) && !isConnectedToMajority(after, id),
  );
  return leader === undefined ? null : minority(after, leader.id);
}

/** Looks at the server that has the request: the one that the client contacted, or the leader that it forwarded to. */
function obstacleOfRequest(
  { moment, after }: RunEvent,
  { call, node }: FactOfKind<'client-asked' | 'client-answered'>,
): Obstacle | null {
  const leader = recentCalls(moment.record.calls).find(
    ({ request }) => request.call === call,
  )?.forwardedTo;
  const holders = leader == null ? [node] : [leader, node];
  const frozen = holders.find((id) => findServer(after, id)?.status === 'paused');
  if (frozen !== undefined) return { kind: 'frozen', node: frozen };
  // A follower that reaches the leader needs no majority of its own.
  const needing =
    leader != null && nodesConnectedTo(after, node).includes(leader) ? [leader] : holders;
  return needing.flatMap((id) => minority(after, id) ?? [])[0] ?? noMajority(after);
}

const withStatus = (world: World, ids: readonly NodeId[], status: string): readonly NodeId[] =>
  world.servers
    .filter((server) => ids.includes(server.id) && server.status === status)
    .map(({ id }) => id);

const stoppedAmong = (world: World, ids: readonly NodeId[]): StoppedServers => ({
  down: withStatus(world, ids, 'down'),
  frozen: withStatus(world, ids, 'paused'),
});

const missingVotersOf = (world: World, node: RaftNode): readonly NodeId[] =>
  votersExcept(node, nodesConnectedTo(world, node.id));

function minority(world: World, id: NodeId): Extract<Obstacle, { kind: 'minority' }> | null {
  const server = findServer(world, id);
  if (server?.status !== 'up' || !canLead(server.node) || !isMajorityOutOfReach(world, id))
    return null;
  const missing = missingVotersOf(world, server.node);
  const withCuts = (isOutCut: boolean, isBackCut: boolean): readonly NodeId[] =>
    withStatus(world, missing, 'up').filter(
      (other) =>
        world.cuts.includes(linkName(id, other)) === isOutCut &&
        world.cuts.includes(linkName(other, id)) === isBackCut,
    );
  const situation = classifySituation(world);
  return {
    kind: 'minority',
    node: id,
    reason: missingMajorityOf(world, server.node),
    ...stoppedAmong(world, missing),
    cutOff: withCuts(true, true),
    unreached: withCuts(true, false),
    unheard: withCuts(false, true),
    preventsElection: situation.kind === 'no-replies' && situation.leader === id,
  };
}

function noMajority(world: World, isNew = false): Obstacle | null {
  if (canAnyServerLead(world)) return null;
  const contenders = world.servers.filter(({ node }) => canLead(node));
  const missing = contenders.flatMap(({ node }) => missingVotersOf(world, node));
  const hasCuts = contenders.some(
    ({ status, node }) =>
      status === 'up' && withStatus(world, missingVotersOf(world, node), 'up').length > 0,
  );
  return { kind: 'no-majority', ...stoppedAmong(world, missing), hasCuts, isNew };
}
