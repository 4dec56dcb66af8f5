import { restoresContactWith } from '../../core/history/fault-facts.js';
import type { Moment } from '../../core/history/moment.js';
import { findSplitOfTerm } from '../../core/history/record/term-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { findLeader, findServer, latencyOf, type World } from '../../core/simulation/world.js';
import { latestActionOrWinOf } from '../../core/history/record/run-record.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { isConnectedToMajority, nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import { isViableElectionStart, type LatestAction } from './latest-action.js';
import { recentFacts } from '../explain/recent-facts.js';
import { startsElection } from '../../core/history/news.js';
import { MIN_HARMFUL_LOSS } from '../explain/current-split.js';
import { isPendingRequest } from '../../core/simulation/exchange.js';

/** A setting that causes one election after another. `min` and `max` are the election timeouts, and times are in ms. */
export type SettingCausingElections = { readonly min: number; readonly max: number } & (
  | { readonly kind: 'equal-timeouts' }
  | { readonly kind: 'close-timeouts' }
  | { readonly kind: 'slow-votes'; readonly roundTrip: number }
  | ({ readonly kind: 'slow-link' } & DecidingVote)
  /** `wait` is the shortest election timeout on the candidate's clock. */
  | ({ readonly kind: 'fast-clock'; readonly wait: number } & DecidingVote)
  | { readonly kind: 'lossy-network'; readonly percent: number }
);

/** The vote that would complete the majority of the candidate `node`, and the longest time that it takes, in ms. */
export interface DecidingVote {
  readonly node: NodeId;
  readonly voter: NodeId;
  readonly roundTrip: number;
}

/** `node` has timed out after it regained contact, and before it heard from `leader`. */
export interface EarlyTimeout {
  readonly node: NodeId;
  readonly leader: NodeId;
}

/** `node` was the first server to time out after a split vote in `term`. */
export interface TieBreak {
  readonly node: NodeId;
  readonly term: number;
}

/** Finds a setting that explains the elections since the last action. A single failed election needs no such cause. */
export function findSettingCausingElections(moment: Moment): SettingCausingElections | null {
  const { settings } = moment.world;
  if (moment.isObserved) return null;
  const { latency, loss } = settings;
  const [min, max] = settings.electionTimeout;
  const retriers = listRetriers(moment);
  if (retriers.length === 0) return null;
  for (const node of retriers) {
    const cause = findFastClockOrSlowLink(moment.world, node);
    if (cause !== null) return cause;
  }
  const roundTrip = slowestRoundTripMs(moment.world);
  if (roundTrip > min) return { kind: 'slow-votes', min, max, roundTrip };
  if (min === max) return { kind: 'equal-timeouts', min, max };
  if (max - min <= latency[1]) return { kind: 'close-timeouts', min, max };
  return loss >= MIN_HARMFUL_LOSS
    ? { kind: 'lossy-network', min, max, percent: Math.round(loss * 100) }
    : null;
}

/** Finds the clock or link that lets a candidate time out before a majority's votes can arrive. */
function findFastClockOrSlowLink(world: World, node: NodeId): SettingCausingElections | null {
  const vote = findDecidingVote(world, node);
  if (vote === null) return null;
  const [min, max] = world.settings.electionTimeout;
  const wait = Math.max(1, Math.round(min / (world.oddities.clocks[node] ?? 1)));
  if (vote.roundTrip <= wait) return null;
  if (vote.roundTrip <= min) return { kind: 'fast-clock', min, max, wait, ...vote };
  const isNetworkSlow = 2 * world.settings.latency[1] > min;
  return isNetworkSlow ? null : { kind: 'slow-link', min, max, ...vote };
}

function findDecidingVote(world: World, node: NodeId): DecidingVote | null {
  const candidate = findServer(world, node)?.node;
  if (candidate === undefined) return null;
  const votes = nodesConnectedTo(world, node)
    .map((voter) => ({ node, voter, roundTrip: roundTripMs(world, node, voter) }))
    .toSorted((a, b) => a.roundTrip - b.roundTrip);
  const voters = votes.map(({ voter }) => voter);
  return votes.find((_, i) => hasQuorum(voterSetsOf(candidate), voters.slice(0, i + 1))) ?? null;
}

function roundTripMs(world: World, a: NodeId, b: NodeId): number {
  return a === b ? 0 : latencyOf(world, a, b)[1] + latencyOf(world, b, a)[1];
}

/** Returns the longest time that a request and its reply can take between two connected servers. */
function slowestRoundTripMs(world: World): number {
  return Math.max(
    ...world.servers.flatMap(({ id }) =>
      nodesConnectedTo(world, id).map((other) => roundTripMs(world, id, other)),
    ),
  );
}

/**
 * Returns the servers that have timed out twice since the last action or win. They are sorted by name, so that the
 * headline does not alternate between them.
 */
function listRetriers({ world, record }: Moment): readonly NodeId[] {
  const candidates = itemsSince(record.elections, latestActionOrWinOf(record) - 1).flatMap(
    ({ fact }) => (isViableElectionStart(world, fact) ? fact.node : []),
  );
  return [...new Set(candidates.filter((id, i) => candidates.indexOf(id) < i))].toSorted();
}

/**
 * Lists the servers that could elect a leader among themselves, but whose timers a candidate without a majority keeps
 * resetting. Each has voted for it at least twice, and has not timed out since the first of these votes.
 */
export function findVotersHeldBack(moment: Moment, candidate: NodeId): readonly NodeId[] {
  const { world } = moment;
  const votes: NodeId[] = [];
  for (const { fact } of recentFacts(moment, latestActionOrWinOf(moment.record))) {
    if (isViableElectionStart(world, fact)) break;
    if (
      fact.kind === 'vote-granted' &&
      fact.candidate === candidate &&
      fact.votedFor === null &&
      fact.restartsTimer
    )
      votes.push(fact.node);
  }
  const voters = new Set(votes.filter((id, i) => votes.indexOf(id) < i));
  return [...voters].filter((id) => isConnectedToMajority(world, id)).toSorted();
}

/** Explains the latest election since an action, for as long as its candidate is still trying. */
export function findElectionCause(moment: Moment, action: LatestAction): EarlyTimeout | null {
  const { world } = moment;
  const start = itemsSince(moment.record.elections, action.event - 1).find(({ fact }) =>
    isViableElectionStart(world, fact),
  )?.fact;
  const candidate = start && findServer(world, start.node)?.node;
  if (start?.kind !== 'election-started' || candidate?.candidacy?.term !== start.term) return null;
  const { node } = start;
  const leader = connectedLeaderOf(world, node);
  return leader !== null && restoresContactWith(action.fact, node) ? { node, leader } : null;
}

/**
 * Returns the server whose random timeout ran out first after a split vote. Returns null once another server has
 * timed out or a leader is elected, if a timer was forced or set, or if the timeouts are too close together to break a tie.
 * That includes a rival whose timer will run out before the request for its vote arrives.
 */
export function findTieBreak(moment: Moment): TieBreak | null {
  const { world } = moment;
  const [min, max] = world.settings.electionTimeout;
  if (moment.isObserved || max - min <= world.settings.latency[1]) return null;
  const latest = moment.record.elections.last()?.fact;
  if (latest === undefined || !followsCorrectRules(moment)) return null;
  const { node } = latest;
  const term = latest.term - 1;
  if (findSplitOfTerm(moment, term) === null) return null;
  if (hasRivalAboutToTimeOut(world, node)) return null;
  // A forced timeout is reported just before the election that it starts, so the search meets that election first.
  let isAfterSplit = true;
  for (const { fact } of recentFacts(moment)) {
    if (isAfterSplit && ['timed-out-by-hand', 'timer-set', 'became-leader'].includes(fact.kind))
      return null;
    if (fact.kind === 'became-leader') break;
    if (!startsElection(fact)) continue;
    isAfterSplit = fact.term > term;
    if (isAfterSplit && (fact.node !== node || fact.rule === 'transfer')) return null;
  }
  return { node, term };
}

function hasRivalAboutToTimeOut(world: World, candidate: NodeId): boolean {
  return world.exchanges.some((exchange) => {
    const { from, to, arrivesAt } = exchange;
    if (from !== candidate || !isPendingRequest(exchange)) return false;
    const rival = findServer(world, to);
    return rival?.status === 'up' && (rival.node.electionTimer?.deadline ?? Infinity) <= arrivesAt;
  });
}

function connectedLeaderOf(world: World, node: NodeId): NodeId | null {
  const leader = findLeader(world)?.id;
  return leader !== undefined && nodesConnectedTo(world, leader).includes(node) ? leader : null;
}
