import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { canLead, followersOf } from '../../core/raft/quorum.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findLeader, type World } from '../../core/simulation/world.js';
import { classifySituation } from '../explain/classify-cluster-situation.js';
import { isConnectedToMajority, nodesConnectedTo } from '../explain/reachable-nodes.js';
import { isCausedByNonMembers, type ClusterSituation } from '../explain/situation-types.js';
import {
  countElectionAttempts,
  findElectionOpening,
  type ElectionOpening,
} from './election-opening.js';
import {
  doRequestsOverlap,
  isBehind,
  isClientEntry,
  isReplicating,
  keyReadBy,
} from './leader-log.js';
import { findLastFact, isFaultOrRepair, type WorldWithFacts } from './recent-facts.js';

/** The start of an episode that is not decided yet. It names only what has happened, so it cannot turn false. */
export type Opening =
  | ElectionOpening
  | { readonly kind: 'another-election' }
  | { readonly kind: 'failing-elections' }
  | { readonly kind: 'random-faults' }
  | { readonly kind: 'write'; readonly leader: NodeId; readonly command: string }
  | { readonly kind: 'read'; readonly leader: NodeId; readonly key: string }
  | { readonly kind: 'requests' | 'no-op' | 'membership'; readonly leader: NodeId }
  | { readonly kind: 'return'; readonly node: NodeId }
  | { readonly kind: 'healing' };

/** These have no question: nothing can progress, or the page cannot see whether it does. */
const BLOCKING_SITUATIONS: ReadonlySet<ClusterSituation['kind']> = new Set([
  'no-replies',
  'unseen-leader',
  'partly-seen',
]);

const FORCED_BY_NON_MEMBERS: ReadonlySet<Opening['kind']> = new Set([
  'higher-term',
  'another-election',
  'failing-elections',
  'no-op',
]);

/** After this many attempts by one server, the page stops asking who wins. */
const MAX_ATTEMPTS = 3;

export const canAnyServerLead = (world: World): boolean =>
  world.servers.some(({ id, node }) => canLead(node) && isConnectedToMajority(world, id));

/** Null if the last episode is decided, or cannot progress. */
export function findOpening(run: WorldWithFacts): Opening | null {
  const { world } = run;
  if (world.weather !== null) return { kind: 'random-faults' };
  const situation = classifySituation(world);
  if (BLOCKING_SITUATIONS.has(situation.kind) || !canAnyServerLead(world)) return null;
  const leader = findLeader(world)?.node;
  const opening =
    leader !== undefined && canKeepLeading(world, leader)
      ? (requestOpening(run, leader) ?? repairOpening(run, leader))
      : undecidedElection(run, situation);
  return opening !== null &&
    isCausedByNonMembers(situation) &&
    FORCED_BY_NON_MEMBERS.has(opening.kind)
    ? null
    : opening;
}

function undecidedElection(run: WorldWithFacts, situation: ClusterSituation): Opening | null {
  const attempts = situation.kind === 'handing-over' ? 0 : countElectionAttempts(run);
  if (attempts > MAX_ATTEMPTS) return { kind: 'failing-elections' };
  // A split can be certain before the picture has shown a single refusal.
  if (situation.kind === 'split' && hasRefusedVote(run, situation.term)) return null;
  return attempts > 1 ? { kind: 'another-election' } : findElectionOpening(run);
}

const hasRefusedVote = (run: WorldWithFacts, term: number): boolean =>
  findLastFact(run, (fact) => fact.kind === 'vote-refused' && fact.term === term) !== null;

function connectedFollowers(world: World, leader: RaftNode): readonly RaftNode[] {
  const ids = nodesConnectedTo(world, leader.id).filter((id) => followersOf(leader).includes(id));
  return world.servers.filter(({ id }) => ids.includes(id)).map(({ node }) => node);
}

const canKeepLeading = (world: World, leader: RaftNode): boolean =>
  isConnectedToMajority(world, leader.id) &&
  leader.leadership?.beyond?.transfer == null &&
  connectedFollowers(world, leader).every(({ currentTerm }) => currentTerm <= leader.currentTerm);

function requestOpening(run: WorldWithFacts, node: RaftNode): Opening | null {
  const { id: leader, log, commitIndex, leadership } = node;
  const entry = isReplicating(node) ? log.last() : undefined;
  const isChangingMembers = entry !== undefined && (log.configured?.index ?? 0) > commitIndex;
  if (isChangingMembers || leadership?.beyond?.catchUp !== undefined)
    return { kind: 'membership', leader };
  if (run.world.stream !== null) return null;
  if (entry !== undefined && !isClientEntry(entry)) return { kind: 'no-op', leader };
  const command = (entry ?? leadership?.beyond?.reads.at(-1))?.command;
  if (command === undefined) return null;
  if (entry !== undefined && doRequestsOverlap(run, node)) return { kind: 'requests', leader };
  const key = keyReadBy(command);
  return key === null ? { kind: 'write', leader, command } : { kind: 'read', leader, key };
}

function repairOpening(run: WorldWithFacts, leader: RaftNode): Opening | null {
  const behind = connectedFollowers(run.world, leader).filter((node) => isBehind(node, leader));
  if (behind.length === 0 || run.world.stream !== null) return null;
  const last = findLastFact(
    run,
    (fact) => isFaultOrRepair(fact) || fact.kind === 'became-leader' || fact.kind === 'committed',
  );
  if (last === null) return null;
  if (isHealing(last.fact)) return { kind: 'healing' };
  const returned = behind.find(({ id }) => isReturnOf(last.fact, id));
  return returned === undefined ? null : { kind: 'return', node: returned.id };
}

const isHealing = (fact: Fact): boolean =>
  fact.kind === 'network-healed' ||
  fact.kind === 'link-healed' ||
  (fact.kind === 'fault-used' && fact.fault === 'heal');

function isReturnOf(fact: Fact, id: NodeId): boolean {
  const isReturn =
    fact.kind === 'restarted' ||
    fact.kind === 'thawed' ||
    fact.kind === 'node-seen' ||
    (fact.kind === 'fault-used' && (fact.fault === 'start' || fact.fault === 'resume'));
  return isReturn && fact.node === id;
}
