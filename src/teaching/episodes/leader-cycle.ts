/*
 * Recognizes from the past that a cluster replaces one leader after another, although nobody acts. For example, after the
 * link between S3 and S1 is cut, S1 deposes S3. Once S3 has deposed S1 in turn, that is a cycle. It ends when a leader stays.
 */
import type { MissedHeartbeat } from '../../core/history/missed-heartbeat.js';
import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import {
  isConnectedToMajority,
  nodesReachableFrom,
} from '../../core/simulation/reachable-nodes.js';
import { type World, findServer } from '../../core/simulation/world.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { latestActionEventOf, outcomesSince } from '../../core/history/record/run-record.js';
import type { WonElection } from '../../core/history/record/outcome-types.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import { findTimeoutOf } from './takeover-cause.js';

export interface LeaderCycle {
  readonly kind: 'leader-cycle';
  /** The servers whose timeouts have deposed a leader. */
  readonly nodes: readonly NodeId[];
  /** True if they are two servers, and each has timed out only while the other led. */
  readonly isMutual: boolean;
  /** The first timeout with the most frequent cause. `isBothWays` says that the leader has missed heartbeats in the same way. */
  readonly cause: (MissedHeartbeat & { readonly isBothWays: boolean }) | null;
}

/** True for an election whose higher term can spread to a majority. Others cannot disturb a leader. */
export const isChallenge = (world: World, fact: Fact): fact is FactOfKind<'election-started'> =>
  fact.kind === 'election-started' &&
  nodesReachableFrom(world, fact.node).some((id) => isConnectedToMajority(world, id)) &&
  findServer(world, fact.node)?.status === 'up';

/** A leader counts as staying once the slowest server could have timed out twice. */
function calmMsOf({ settings, oddities }: World): number {
  const slowest = Math.min(1, ...Object.values(oddities.clocks));
  return (2 * settings.electionTimeout[1]) / slowest;
}

/** Returns the cycle that is under way, which needs two deposed leaders in a row since the last action or delivery by hand. */
export function findLeaderCycle(moment: Moment): LeaderCycle | null {
  const { world, record, deliveries } = moment;
  const since = Math.max(latestActionEventOf(record), deliveries.last() ?? 0);
  const starts = itemsSince(record.elections, since).toReversed();
  const wins = outcomesSince(record, since).filter((one) => one.kind === 'won-election');
  let deposals: MissedHeartbeat[] = [];
  let win: WonElection | undefined;
  let challenge: TimedFact | undefined;
  for (const item of [...starts, ...wins].toSorted((a, b) => a.event - b.event))
    if (!('fact' in item)) {
      deposals = challenge?.missed ? [...deposals, challenge.missed] : [];
      [win, challenge] = [item, undefined];
    } else if (challenge === undefined && isChallenge(world, item.fact)) {
      challenge = findTimeoutOf(starts.slice(0, starts.indexOf(item) + 1));
      if (challenge.at - (win?.at ?? 0) > calmMsOf(world)) deposals = [];
    }
  if (deposals.length < 2 || win === undefined) return null;
  const cycle = describeCycle(deposals);
  const hasCalmed = challenge === undefined && world.time - win.at > calmMsOf(world);
  // Two servers that cannot hear each other both follow a third.
  const hasMediator = cycle.isMutual && !cycle.nodes.includes(win.candidate);
  return hasCalmed || hasMediator ? null : cycle;
}

function describeCycle(deposals: readonly MissedHeartbeat[]): LeaderCycle {
  const nodes = [...new Set(deposals.map(({ node }) => node))].toSorted();
  const alike = ({ cause }: MissedHeartbeat): readonly MissedHeartbeat[] =>
    deposals.filter((one) => one.cause === cause);
  const [first] = deposals
    .filter(({ cause }) => cause !== null)
    .toSorted((a, b) => alike(b).length - alike(a).length);
  return {
    kind: 'leader-cycle',
    nodes,
    isMutual: nodes.length === 2 && deposals.every(({ leader }) => nodes.includes(leader)),
    cause: first
      ? { ...first, isBothWays: alike(first).some(({ node }) => node === first.leader) }
      : null,
  };
}
