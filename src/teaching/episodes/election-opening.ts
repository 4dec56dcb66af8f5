import type { NodeId } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer } from '../../core/simulation/world.js';
import { isConnectedToMajority } from '../explain/reachable-nodes.js';
import { findLastFact, isFaultOrRepair, recentFacts, type WorldWithFacts } from './recent-facts.js';

/** The reason why a cluster needs a new leader. */
export type ElectionOpening =
  | {
      readonly kind: 'leader-lost';
      readonly leader: NodeId;
      readonly how: 'crashed' | 'froze' | 'cut-off' | 'stepped-down';
    }
  | { readonly kind: 'handover'; readonly leader: NodeId; readonly to: NodeId }
  /** A server has timed out although there was a leader. */
  | { readonly kind: 'higher-term' }
  /** No earlier leader is known. */
  | { readonly kind: 'election' };

/** The leader that a fact reveals. A real server may have been elected before the page saw it. */
const leaderIn = (fact: Fact): NodeId | null =>
  fact.kind === 'became-leader' || (fact.kind === 'node-seen' && fact.leads) ? fact.node : null;

const isCrash = (fact: Fact): boolean =>
  ['killed', 'wiped', 'panicked'].includes(fact.kind) ||
  (fact.kind === 'fault-used' && fact.fault === 'stop');

export function findElectionOpening(run: WorldWithFacts): ElectionOpening {
  const elected = findLastFact(run, (fact) => leaderIn(fact) !== null);
  const leader = elected && leaderIn(elected.fact);
  if (elected === null || leader === null) return { kind: 'election' };
  const facts = Array.from(recentFacts(run, elected.event), ({ fact }) => fact).filter(
    (fact) => 'node' in fact && fact.node === leader,
  );
  const end = facts.findLast(
    (fact) => isCrash(fact) || fact.kind === 'stepped-down' || fact.kind === 'term-adopted',
  );
  const lost = { kind: 'leader-lost', leader } as const;
  if (end !== undefined && isCrash(end)) return { ...lost, how: 'crashed' };
  const transfer = facts.find(
    ({ kind }) => kind === 'transfer-started' || kind === 'transfer-given-up',
  );
  if (transfer?.kind === 'transfer-started') return { kind: 'handover', leader, to: transfer.to };
  if (end?.kind === 'term-adopted') return { kind: 'higher-term' };
  const { status, node: own } = findServer(run.world, leader) ?? {};
  if (status === 'up' && !isConnectedToMajority(run.world, leader))
    return { ...lost, how: 'cut-off' };
  if (end !== undefined) return { ...lost, how: 'stepped-down' };
  if (status === 'paused') return { ...lost, how: 'froze' };
  const hasHigherTerm = run.world.servers.some(
    ({ node }) => node.currentTerm > (own?.currentTerm ?? Infinity),
  );
  return { kind: hasHigherTerm ? 'higher-term' : 'election' };
}

/** The most attempts to get elected by one server that can reach a majority, since the last leader, fault or repair. */
export function countElectionAttempts(run: WorldWithFacts): number {
  const attempt = run.world.capabilities.includes('pre-vote')
    ? 'pre-vote-started'
    : 'election-started';
  const attempts = new Map<NodeId, number>();
  for (const { fact } of recentFacts(run)) {
    if (leaderIn(fact) !== null || isFaultOrRepair(fact)) break;
    if (fact.kind === attempt) attempts.set(fact.node, (attempts.get(fact.node) ?? 0) + 1);
  }
  return Math.max(
    0,
    ...[...attempts].map(([id, count]) => (isConnectedToMajority(run.world, id) ? count : 0)),
  );
}
