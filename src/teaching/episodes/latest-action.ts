import { ageOf } from '../../core/history/event-age.js';
import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { keyReadBy } from '../../core/history/read-results.js';
import { isRefusedVote } from '../../core/history/news.js';
import {
  isRefusedCandidate,
  outcomesSince,
  listOpenWrites,
} from '../../core/history/record/run-record.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findLeader, findServer, type World } from '../../core/simulation/world.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { forecastMsOf, endangersLeader } from './election-forecast.js';
import { isReplicating } from '../explain/leader-log.js';
import { findLastFact, recentFacts, withFactsUpTo } from '../explain/recent-facts.js';
import { isAction, type TimedFact } from '../../core/history/timed-fact.js';

/** The latest action on the cluster, or a later election timeout that the headline treats as a new action. */
export interface LatestAction extends TimedFact {
  /** The action and its quick repeats, or the timeouts of one election. The oldest is first. */
  readonly repeats: readonly TimedFact[];
  /** The facts that followed it, the oldest first. */
  readonly since: readonly TimedFact[];
  /** The leader that the action crashed, paused or left in a minority, if it is a single action. */
  readonly leader: NodeId | null;
  /**
   * The client's request, or null for other actions. `key` is null for a write, and `takenBy` is null until a leader
   * accepts the request.
   */
  readonly request: {
    readonly command: string;
    readonly key: string | null;
    readonly takenBy: NodeId | null;
    /** True for a write that its leader cannot commit for now. */
    readonly isStuck: boolean;
  } | null;
  /** True once an election's result, a commit or a read has concluded what the action started. */
  readonly isSettled: boolean;
}

/** The longest gap in simulated ms between actions that count as repeats. It is one second at the default speed. */
const QUICK_REPEAT_MS = 20;

/** Returns the latest action and what followed it, or null if there is no recent action. */
export function findLatestAction(moment: Moment): LatestAction | null {
  const done = moment.record.actions.last() ?? null;
  const later = [...recentFacts(moment, (done?.event ?? 1) - 1)].toReversed();
  const action = findUnexpectedTimeout(moment, done, later) ?? done;
  if (action === null) return null;
  const since = later.slice(later.findIndex((timed) => isSameFact(timed, action)) + 1);
  const repeats =
    action === done
      ? repeatsOf(moment, action)
      : [action, ...since.filter(({ fact }) => isViableElectionStart(moment.world, fact))];
  return {
    ...action,
    repeats,
    since,
    request: requestOf(moment, action, since),
    leader: repeats.length === 1 ? leaderHitBy(moment, action.fact) : null,
    isSettled:
      since.some((timed) => endsEpisode(moment, timed)) ||
      outcomesSince(moment.record, action.event).some(isRefusedCandidate),
  };
}

/** A replay can leave equal facts as different objects in the feed and in the record. */
const isSameFact = (a: TimedFact, b: TimedFact): boolean =>
  a.event === b.event && JSON.stringify(a.fact) === JSON.stringify(b.fact);

/** True for something that could not be done. A client's request that no leader has taken still counts as a request. */
export const isRefusal = ({ fact, refusedRequest }: TimedFact): boolean =>
  factTrait(fact, 'episode') === 'refusal' && refusedRequest === undefined;

/**
 * Returns true for an election or pre-vote that a timeout started on a server that can reach a majority. An election
 * that follows a pre-vote or a transfer does not count.
 */
export const isViableElectionStart = (
  world: World,
  fact: Fact,
): fact is FactOfKind<'pre-vote-started' | 'election-started'> =>
  (fact.kind === 'pre-vote-started' ||
    (fact.kind === 'election-started' && fact.rule !== 'pre-vote' && fact.rule !== 'transfer')) &&
  isConnectedToMajority(world, fact.node);

/**
 * Returns the election timeout that began the latest election. Returns null if it began the first election soon
 * after the action, because such a timeout is an expected result of the action. Under a running leader, it is expected
 * only if the action has made the difference.
 */
function findUnexpectedTimeout(
  moment: Moment,
  action: TimedFact | null,
  later: readonly TimedFact[],
): TimedFact | null {
  const { world } = moment;
  if (world.weather !== null) return null;
  const { electionTimeout, latency } = world.settings;
  const electionMs = electionTimeout[1] + latency[1];
  let timeout: TimedFact | null = null;
  const isForecast = action !== null && action.fact.kind !== 'client-asked';
  const first = later.find(({ fact }) => isViableElectionStart(world, fact));
  const isExpected =
    isForecast && first !== undefined && first.at <= action.at + forecastMsOf(world);
  const isUnrelated = isExpected && first.missed !== undefined && !endangersLeader(moment, action);
  let electionEndsAt = isUnrelated
    ? 0
    : Math.max((action?.at ?? 0) + electionMs, isExpected ? first.at + 1 : 0);
  let term = Infinity;
  const startsLaterTerm = (fact: Fact): boolean =>
    fact.kind === 'election-started' &&
    fact.rule !== 'transfer' &&
    fact.term > term &&
    isConnectedToMajority(world, fact.node);
  for (const timed of later) {
    const { fact, at } = timed;
    if (isRefusedVote(fact) || factTrait(fact, 'episode') === 'result') electionEndsAt = at;
    else if ((isViableElectionStart(world, fact) && at >= electionEndsAt) || startsLaterTerm(fact))
      [timeout, electionEndsAt] = [timed, at + electionMs];
    const opensElection =
      fact.kind === 'election-started' && timed.event === (timeout ?? action)?.event;
    if (opensElection || fact.kind === 'vote-refused') ({ term } = fact);
  }
  return timeout;
}

/**
 * Returns true if a fact concludes the current write, read or election. A commit is not a conclusion while automatic
 * requests are on, or while the leader has more entries to commit.
 */
function endsEpisode(moment: Moment, { fact, event }: TimedFact): boolean {
  const { world } = moment;
  if (fact.kind !== 'committed') return factTrait(fact, 'episode') === 'result';
  if (world.stream !== null) return false;
  const stored = findLastFact(
    withFactsUpTo(moment, event),
    (one) => one.kind === 'entry-stored' && one.node === fact.node,
  )?.fact;
  if (stored?.kind !== 'entry-stored') return true;
  if (stored.rule !== 'members') return stored.index <= fact.to;
  const node = findServer(world, fact.node)?.node;
  return node?.leadership == null || !(isReplicating(node) || node.leadership.beyond?.catchUp);
}

/** Returns a grouping key, which is equal for actions that one sentence can describe together. */
const repeatKeyOf = ({ fact, isAutomatic, refusedRequest }: TimedFact): string =>
  [
    fact.kind,
    isAutomatic,
    'by' in fact && fact.by,
    refusedRequest === undefined,
    fact.kind === 'client-asked' && fact.node,
  ].join();

function repeatsOf(moment: Moment, action: TimedFact): readonly TimedFact[] {
  const repeats: TimedFact[] = [];
  // Group client requests however far apart they are, for as long as the leader has not committed them all.
  const isRequest = action.fact.kind === 'client-asked' && moment.world.stream === null;
  const maxGapMs = isRequest ? Infinity : QUICK_REPEAT_MS;
  for (const timed of recentFacts(moment)) {
    if (repeats.length === 0 && !isSameFact(timed, action)) continue;
    const gapMs = ageOf(timed, moment) - ageOf(repeats[0] ?? action, moment);
    if (gapMs > maxGapMs || endsEpisode(moment, timed)) break;
    if (!isAction(timed)) continue;
    if (repeatKeyOf(timed) !== repeatKeyOf(action)) break;
    repeats.unshift(timed);
  }
  return repeats.length > 0 ? repeats : [action];
}

function leaderHitBy({ world, timeline }: Moment, fact: Fact): NodeId | null {
  const leader = findLeader(world)?.node;
  if (fact.kind === 'partitioned') {
    const group = fact.groups.find((nodes) => nodes.some((id) => id === leader?.id));
    if (leader === undefined || group === undefined) return null;
    return group.length === 1 || 2 * group.length < world.servers.length ? leader.id : null;
  }
  if (fact.kind === 'frozen' || fact.kind === 'isolated')
    return fact.node === leader?.id ? fact.node : null;
  if (fact.kind !== 'killed') return null;
  const lane = timeline.lanes[world.servers.findIndex(({ id }) => id === fact.node)];
  const before = lane !== undefined && lane.length > 1 ? lane.at(lane.length - 1) : null;
  return before?.role === 'leader' && before.term >= (leader?.currentTerm ?? 0) ? fact.node : null;
}

function requestOf(
  { record }: Moment,
  { fact, refusedRequest }: TimedFact,
  since: readonly TimedFact[],
): LatestAction['request'] {
  const command = fact.kind === 'client-asked' ? fact.command : refusedRequest;
  if (command === undefined) return null;
  const taken = since
    .map((timed) => timed.fact)
    .filter(
      (one) =>
        one.kind === 'entry-stored' || one.kind === 'read-taken' || one.kind === 'read-waits',
    )
    .find((one) => one.command === command);
  const takenBy = taken?.node ?? null;
  const isStuck = listOpenWrites(record).some(
    (one) => one.command === command && one.leader === takenBy && one.stuckBy !== null,
  );
  return { command, key: keyReadBy(command), takenBy, isStuck };
}
