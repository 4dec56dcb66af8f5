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

/** A real server may have been elected before the page saw it. */
const revealsLeader = (fact: Fact): boolean =>
  fact.kind === 'became-leader' || (fact.kind === 'node-seen' && fact.leads);

const isCrash = (fact: Fact): boolean =>
  ['killed', 'wiped', 'panicked'].includes(fact.kind) ||
  (fact.kind === 'fault-used' && fact.fault === 'stop');

export function findElectionOpening(run: WorldWithFacts): ElectionOpening {
  const elected = findLastFact(run, revealsLeader);
  if (elected?.fact.kind !== 'became-leader' && elected?.fact.kind !== 'node-seen')
    return { kind: 'election' };
  const { node: leader, term } = elected.fact;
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
  if (end?.kind !== 'term-adopted') {
    const status = findServer(run.world, leader)?.status;
    if (status === 'up' && !isConnectedToMajority(run.world, leader))
      return { ...lost, how: 'cut-off' };
    if (end !== undefined) return { ...lost, how: 'stepped-down' };
    if (status === 'paused') return { ...lost, how: 'froze' };
  }
  const hasHigherTerm = run.world.servers.some(({ node }) => node.currentTerm > term);
  return { kind: hasHigherTerm ? 'higher-term' : 'election' };
}

/** The most attempts to get elected by one server that can reach a majority, since the last leader, fault or repair. */
export function countElectionAttempts(run: WorldWithFacts): number {
  const attempt = run.world.capabilities.includes('pre-vote')
    ? 'pre-vote-started'
    : 'election-started';
  const attempts = new Map<NodeId, number>();
  for (const { fact } of recentFacts(run)) {
    if (revealsLeader(fact) || fact.kind === 'transfer-started' || isFaultOrRepair(fact)) break;
    if (fact.kind === attempt) attempts.set(fact.node, (attempts.get(fact.node) ?? 0) + 1);
  }
  return Math.max(
    0,
    ...[...attempts].map(([id, count]) => (isConnectedToMajority(run.world, id) ? count : 0)),
  );
}
