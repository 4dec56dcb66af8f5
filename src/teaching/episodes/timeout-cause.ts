/* Finds out why a server timed out although the cluster had a leader. */
import type { Moment, TimedFact } from '../../core/history/moment.js';
import { findSplitOfTerm } from '../../core/history/outcomes/term-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import {
  isConnectedToMajority,
  nodesReachableFrom,
} from '../../core/simulation/reachable-nodes.js';
import { findServer, latencyOf, linkName, type World } from '../../core/simulation/world.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { isAction, recentFacts } from '../explain/recent-facts.js';

/** What keeps a leader's heartbeats from resetting a server's election timer in time. */
export type HeartbeatObstacle =
  | 'cut-link'
  | 'fast-clock'
  | 'slow-clock'
  | 'rare-heartbeats'
  | 'lost-messages'
  | 'slow-messages';

/** The reason why `node` began the election that replaced `leader`. `late` means that no lasting fault explains it. */
export interface TimeoutCause {
  readonly kind: HeartbeatObstacle | 'stopped-leader' | 'forced' | 'handover' | 'late';
  readonly node: NodeId;
  readonly leader: NodeId;
}

/** True for an election whose higher term can spread to a majority. Others cannot disturb a leader. */
export const isChallenge = (world: World, fact: Fact): fact is FactOfKind<'election-started'> =>
  fact.kind === 'election-started' &&
  nodesReachableFrom(world, fact.node).some((id) => isConnectedToMajority(world, id)) &&
  findServer(world, fact.node)?.status === 'up';

/** Returns the first fault or setting that can make a server time out under a leader. */
export function findHeartbeatObstacle(
  world: World,
  node: NodeId,
  leader: NodeId,
): HeartbeatObstacle | null {
  const { cuts, oddities, settings } = world;
  const link = linkName(leader, node);
  const [shortestTimeout] = settings.electionTimeout;
  if (cuts.includes(link)) return 'cut-link';
  if ((oddities.clocks[node] ?? 1) > 1) return 'fast-clock';
  if ((oddities.clocks[leader] ?? 1) < 1) return 'slow-clock';
  if (settings.heartbeatInterval >= shortestTimeout) return 'rare-heartbeats';
  if ((oddities.links[link]?.loss ?? settings.loss) > 0) return 'lost-messages';
  const longestGap = settings.heartbeatInterval + latencyOf(world, leader, node)[1];
  return longestGap > shortestTimeout ? 'slow-messages' : null;
}

/** Explains the first election that challenged `leader` after its `term`, up to the win of the current leader. */
export function findTakeoverCause(
  moment: Moment,
  leader: NodeId,
  term: number,
): TimeoutCause | null {
  const { world } = moment;
  const facts: TimedFact[] = [];
  for (const timed of recentFacts(moment)) {
    if (timed.fact.kind === 'became-leader' && timed.fact.term <= term) break;
    facts.unshift(timed);
  }
  const first = facts.findIndex(({ fact }) => isChallenge(world, fact) && fact.term > term);
  const start = facts[first]?.fact;
  if (start?.kind !== 'election-started' || start.node === leader) return null;
  // After a split vote, the winner owes its election to a random timeout.
  if (findSplitOfTerm(moment, start.term) !== null) return null;
  const servers = { node: start.node, leader };
  if (start.rule === 'transfer') return { kind: 'handover', ...servers };
  if (isForced(facts.slice(0, first), start)) return { kind: 'forced', ...servers };
  // A later action may have added or repaired a fault, so today's faults need not be the cause.
  const isUnchanged = !facts.slice(first).some(isAction);
  const hasStopped = findServer(world, leader)?.status !== 'up';
  if (isUnchanged && hasStopped) return { kind: 'stopped-leader', ...servers };
  const obstacle = isUnchanged ? findHeartbeatObstacle(world, start.node, leader) : null;
  if (obstacle === 'cut-link') return { kind: obstacle, ...servers };
  // With a bug, a server can time out although it gets every heartbeat.
  return followsCorrectRules(moment) ? { kind: obstacle ?? 'late', ...servers } : null;
}

/** True if a command made the timer expire that began an election, or the pre-vote before it. */
function isForced(earlier: readonly TimedFact[], start: FactOfKind<'election-started'>): boolean {
  const own = earlier
    .map(({ fact }) => fact)
    .filter(({ kind }) => kind === 'timed-out-by-hand' || kind === 'pre-vote-started')
    .filter((fact) => 'node' in fact && fact.node === start.node);
  return own.at(start.rule === 'pre-vote' ? -2 : -1)?.kind === 'timed-out-by-hand';
}
