import { type RaftServer } from '../../core/server/raft-server.js';
import type { Moment } from '../../core/history/moment.js';
import { factTrait } from '../../core/history/fact-traits.js';
import { restoresContactWith, isFaultOrRepair } from '../../core/history/fault-facts.js';
import { keyReadBy } from '../../core/history/read-results.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';
import { findLeader, type World } from '../../core/simulation/world.js';
import { findWinSinceAction } from '../../core/history/record/run-record.js';
import { findCurrentSplit } from '../explain/current-split.js';
import { classifySituation } from '../explain/situations/classify-cluster-situation.js';
import {
  canKeepLeading,
  connectedFollowers,
  isConnectedToMajority,
} from '../../core/simulation/reachable-nodes.js';
import {
  isCausedByNonMembers,
  type ClusterSituation,
} from '../explain/situations/situation-types.js';
import { endangersLeader } from './election-forecast.js';
import { findFailingElections, type FailingElections } from './failing-elections.js';
import { findLeaderCycle, type LeaderCycle } from './leader-cycle.js';
import { isViableElectionStart } from './latest-action.js';
import { hasWholeLog, isClientEntry, isReplicating } from '../explain/leader-log.js';
import { findLastFact, type WorldWithFacts } from '../explain/recent-facts.js';
import { isAction } from '../../core/history/timed-fact.js';

/** The question that the headline asks while an election, a write or the like is undecided. */
export type OpenQuestion =
  | { readonly kind: 'election' | 'random-faults' }
  | FailingElections
  | LeaderCycle
  /** Nobody is a candidate, but `node` has a higher term than the leader. */
  | {
      readonly kind: 'outdated-leader';
      readonly leader: NodeId;
      readonly node: NodeId;
      readonly term: number;
    }
  | { readonly kind: 'handover'; readonly leader: NodeId; readonly to: NodeId }
  | {
      readonly kind: 'write';
      readonly leader: NodeId;
      readonly command: string;
      readonly index: number;
    }
  | { readonly kind: 'read'; readonly leader: NodeId; readonly key: string }
  | { readonly kind: 'no-op' | 'membership'; readonly leader: NodeId }
  /** These servers are back, and lack entries. */
  | { readonly kind: 'repair'; readonly nodes: readonly NodeId[] };

/**
 * Situations in which the headline asks no question, because nothing can progress or the page cannot observe progress.
 */
const BLOCKING_SITUATIONS: ReadonlySet<ClusterSituation['kind']> = new Set([
  'no-replies',
  'unseen-leader',
  'partly-seen',
]);

const FORCED_BY_NON_MEMBERS: ReadonlySet<OpenQuestion['kind']> = new Set([
  'election',
  'failing-elections',
  'leader-cycle',
  'no-op',
  'outdated-leader',
]);

/** True if the headline names something that repeats itself, instead of each repetition. */
export const isCycle = (opening: OpenQuestion | null): opening is LeaderCycle | FailingElections =>
  opening?.kind === 'leader-cycle' || opening?.kind === 'failing-elections';

export const canAnyServerLead = (world: World): boolean =>
  world.servers.some(({ id, node }) => canLead(node) && isConnectedToMajority(world, id));

/**
 * Returns the question that the headline asks about an ongoing election, write or the like. Returns null if the result
 * is already known, or if nothing can progress.
 */
export function findOpenQuestion(run: Moment): OpenQuestion | null {
  const { world } = run;
  if (world.weather !== null) return { kind: 'random-faults' };
  const situation = classifySituation(world);
  const leader = findLeader(world)?.node;
  const isDeposalComing = (): boolean => leader !== undefined && isAboutToBeDeposed(run);
  if (!canAnyServerLead(world)) return null;
  if (BLOCKING_SITUATIONS.has(situation.kind) && !isDeposalComing()) return null;
  const opening =
    findLeaderCycle(run) ??
    (leader !== undefined &&
    canKeepLeading(world, leader) &&
    !isChallenged(world, leader) &&
    !isDeposalComing()
      ? (requestOpening(run, leader) ?? repairOpening(run, leader))
      : undecidedElection(run, situation));
  return opening !== null &&
    isCausedByNonMembers(situation) &&
    FORCED_BY_NON_MEMBERS.has(opening.kind)
    ? null
    : opening;
}

export const isCampaigning = ({ status, node }: RaftServer): boolean =>
  status === 'up' && node.candidacy?.term === node.currentTerm;

/** True if a candidate of a later term can reach a majority and has not been refused, even if the leader cannot hear it. */
const isChallenged = (world: World, leader: RaftNode): boolean =>
  world.servers.some(
    (server) =>
      isCampaigning(server) &&
      server.node.currentTerm > leader.currentTerm &&
      server.node.candidacy?.refused.length === 0 &&
      isConnectedToMajority(world, server.id),
  );

/**
 * True if the latest action will cost the leader its place. A request or a win comes with a question or a result of its
 * own, which stays until a server times out.
 */
function isAboutToBeDeposed(run: Moment): boolean {
  const action = run.record.actions.last();
  if (action === undefined || action.fact.kind === 'client-asked') return false;
  return findWinSinceAction(run.record) === null && endangersLeader(run, action);
}

function undecidedElection(run: Moment, situation: ClusterSituation): OpenQuestion | null {
  const last = findLastFact(
    run,
    (fact) =>
      ['transfer-started', 'transfer-given-up', 'became-leader'].includes(fact.kind) ||
      isFaultOrRepair(fact) ||
      isViableElectionStart(run.world, fact),
  )?.fact;
  if (last?.kind === 'transfer-started')
    return { kind: 'handover', leader: last.node, to: last.to };
  if (situation.kind === 'handing-over')
    return { kind: 'handover', leader: situation.node, to: situation.to };
  const failing = findFailingElections(run);
  if (failing !== null || findCurrentSplit(run)) return failing;
  return outdatedLeaderOpening(run) ?? { kind: 'election' };
}

/** Asks about a leader that is behind, unless an election has been going on since the latest action. */
function outdatedLeaderOpening(run: WorldWithFacts): OpenQuestion | null {
  const { world } = run;
  const last = findLastFact(run, (fact, timed) => isAction(timed) || fact.kind === 'vote-granted');
  if (last?.fact.kind === 'vote-granted') return null;
  const leader = findLeader(world)?.node;
  if (leader === undefined || world.servers.some(({ node }) => node.candidacy !== null))
    return null;
  const ahead = connectedFollowers(world, leader).find(
    ({ currentTerm }) => currentTerm > leader.currentTerm,
  );
  return ahead === undefined
    ? null
    : { kind: 'outdated-leader', leader: leader.id, node: ahead.id, term: ahead.currentTerm };
}

function requestOpening(run: WorldWithFacts, node: RaftNode): OpenQuestion | null {
  const { id: leader, log, commitIndex, leadership } = node;
  const entry = isReplicating(node) ? log.last() : undefined;
  const isChangingMembers = entry !== undefined && (log.configured?.index ?? 0) > commitIndex;
  if (isChangingMembers || leadership?.beyond?.catchUp !== undefined)
    return { kind: 'membership', leader };
  if (run.world.stream !== null) return null;
  if (entry !== undefined && !isClientEntry(entry)) return { kind: 'no-op', leader };
  const command = (entry ?? leadership?.beyond?.reads.at(-1))?.command;
  if (command === undefined) return null;
  const key = keyReadBy(command);
  return key === null
    ? { kind: 'write', leader, command, index: log.length }
    : { kind: 'read', leader, key };
}

function repairOpening(run: WorldWithFacts, leader: RaftNode): OpenQuestion | null {
  const behind = connectedFollowers(run.world, leader).filter(
    ({ log }) => !hasWholeLog(log, leader),
  );
  if (behind.length === 0 || run.world.stream !== null) return null;
  const isBack = (id: NodeId): boolean => {
    const last = findLastFact(
      run,
      (fact) => restoresContactWith(fact, id) || factTrait(fact, 'episode') === 'result',
    );
    return last !== null && restoresContactWith(last.fact, id);
  };
  const nodes = behind.map(({ id }) => id).filter(isBack);
  return nodes.length === 0 ? null : { kind: 'repair', nodes };
}
