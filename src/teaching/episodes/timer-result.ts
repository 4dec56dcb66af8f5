/* Finds what became of the election timers that the user has set. All times are in ms. */
import type { Moment } from '../../core/history/moment.js';
import { isRefusedVote, startsElection } from '../../core/history/news.js';
import type { SplitElection, WonElection } from '../../core/history/record/outcome-types.js';
import {
  outcomesSince,
  latestActionOrWinOf,
  recordUpTo,
} from '../../core/history/record/run-record.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { findTermVotes } from '../../core/history/vote-history.js';
import type { NodeId } from '../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import {
  findServer,
  hasManualTimer,
  latencyOf,
  linkName,
  type World,
} from '../../core/simulation/world.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { recentFacts } from '../explain/recent-facts.js';
import type { TimedFact } from '../../core/history/timed-fact.js';

export interface Timeout {
  readonly node: NodeId;
  readonly at: number;
}

/** A leader's messages reset timers that were set: in the future, just now, or before the election that followed. */
export interface TimerReset {
  readonly kind: 'coming-reset' | 'reset' | 'earlier-reset';
  readonly event: number;
  readonly leader: NodeId;
  readonly nodes: readonly NodeId[];
  readonly isHeartbeat: boolean;
  readonly isLeaderDown: boolean;
}

type EventFact = Pick<TimedFact, 'fact' | 'event'>;

export type TimerResult = { readonly event: number } & (
  | TimerReset
  | { readonly kind: 'unopposed'; readonly winner: Timeout; readonly wonAt: number }
  /** `rival` is the first of the other candidates, and `voters` excludes the winner. */
  | {
      readonly kind: 'contested';
      readonly winner: Timeout;
      readonly wonAt: number;
      readonly rival: Timeout;
      readonly voters: readonly NodeId[];
      readonly hasRivalSlowerLinks: boolean;
    }
  | { readonly kind: 'split'; readonly first: Timeout; readonly last: Timeout }
);

/** Returns the reset or the election that followed the setting of timers. It lasts until the next action or election. */
export function findTimerResult(moment: Moment): TimerResult | null {
  if (moment.world.oddities.timers === undefined) return null;
  const action = moment.record.actions.last();
  if (action === undefined) return null;
  const since = [...recentFacts(moment, action.event)].toReversed();
  if (!since.some(({ fact }) => startsElection(fact))) return findReset(since, moment.world);
  const earlier = recordUpTo(moment.record, action.event);
  const isSetUp = itemsSince(earlier.actions, earlier.elections.last()?.event ?? 0).some(
    ({ fact }) => fact.kind === 'timer-set',
  );
  if (!isSetUp) return null;
  return (
    findEarlierReset(moment, action.event) ??
    (followsCorrectRules(moment) ? findRace(moment, action.event, since) : null)
  );
}

/** This covers several heartbeat intervals in the largest cluster. */
const MAX_EVENTS_AHEAD = 200;

/** Plays ahead to find the set timers that a leader will reset before they run out, and before another leader is elected. */
export function findComingReset(start: World): TimerReset | null {
  const facts: EventFact[] = [];
  let world = start;
  for (let i = 0; i < MAX_EVENTS_AHEAD && hasSetTimers(world); i++) {
    world = advanceWorldOneEvent(world);
    for (const fact of world.event.facts) facts.push({ fact, event: world.events });
  }
  const reset = findReset(beforeWin(facts), start);
  return reset && { ...reset, kind: 'coming-reset' };
}

const hasSetTimers = (world: World): boolean =>
  world.servers.some(({ status, node }) => status === 'up' && hasManualTimer(world, node));

function beforeWin(facts: readonly EventFact[]): readonly EventFact[] {
  const win = facts.findIndex(({ fact }) => fact.kind === 'became-leader');
  return win < 0 ? facts : facts.slice(0, win);
}

/** Finds the set timers that took no part in the first election after an action, because a leader had reset them. */
function findEarlierReset(moment: Moment, action: number): TimerReset | null {
  // The action can be the user's reply to a reset, such as crashing the leader.
  const previous = latestActionOrWinOf(recordUpTo(moment.record, action - 1));
  const facts = [...recentFacts(moment, previous)].toReversed();
  const terms = new Set(facts.flatMap(({ fact }) => (startsElection(fact) ? fact.term : [])));
  const reset = terms.size === 1 ? findReset(beforeWin(facts), moment.world) : null;
  const event = findElectionOutcome(moment, action)?.event;
  return reset && { ...reset, kind: 'earlier-reset', event: event ?? reset.event };
}

function findElectionOutcome(
  moment: Moment,
  after: number,
): WonElection | SplitElection | undefined {
  return outcomesSince(moment.record, after).find(
    (one) => one.kind === 'won-election' || one.kind === 'split-election',
  );
}

function findReset(facts: readonly EventFact[], world: World): TimerReset | null {
  const isSetAgain = (node: NodeId, after: number): boolean =>
    facts.some(
      ({ fact, event }) => event > after && fact.kind === 'timer-set' && fact.node === node,
    );
  const all = facts.flatMap(({ fact, event }) =>
    fact.kind === 'timer-reset' && !isSetAgain(fact.node, event) ? { ...fact, event } : [],
  );
  const last = all.at(-1);
  if (last === undefined) return null;
  const resets = all.filter(({ leader }) => leader === last.leader);
  return {
    kind: 'reset',
    event: last.event,
    leader: last.leader,
    nodes: resets.map(({ node }) => node).toSorted(),
    isHeartbeat: resets.every(({ isHeartbeat }) => isHeartbeat),
    isLeaderDown: findServer(world, last.leader)?.status === 'down',
  };
}

/** Explains the one election in `facts`. Returns null if anything but timeouts and delays played a part. */
function findRace(moment: Moment, after: number, facts: readonly TimedFact[]): TimerResult | null {
  const outcome = findElectionOutcome(moment, after);
  if (outcome === undefined || outcome.event > moment.world.events) return null;
  const { event, term } = outcome;
  const timeouts = facts.flatMap(({ fact, ...time }) =>
    startsElection(fact) && !(fact.kind === 'election-started' && fact.rule === 'pre-vote')
      ? { ...fact, ...time }
      : [],
  );
  const ballots = findTermVotes(moment.votes, term)?.ballots ?? [];
  const isPlainRace =
    timeouts.every((one) => one.term === term && one.event <= event && one.rule !== 'transfer') &&
    (timeouts.length === 1 || timeouts.every(({ kind }) => kind === 'election-started')) &&
    ballots.every(({ candidate }) => timeouts.some(({ node }) => node === candidate)) &&
    facts.every(({ fact }) => !isRefusedVote(fact) || fact.reason === 'already-voted');
  const [first, last] = [timeouts[0], timeouts.at(-1)];
  if (!isPlainRace || first === undefined || last === undefined) return null;
  return outcome.kind === 'split-election'
    ? { kind: 'split', event, first, last }
    : explainWin(outcome, timeouts, moment.world);
}

function explainWin(
  win: WonElection,
  timeouts: readonly Timeout[],
  world: World,
): TimerResult | null {
  const { candidate, event, at: wonAt } = win;
  const winner = timeouts.find(({ node }) => node === candidate);
  const rival = timeouts.find(({ node }) => node !== candidate);
  const voters = win.voters.filter((id) => id !== candidate);
  if (winner === undefined || voters.length === 0) return null;
  if (rival === undefined) return { kind: 'unopposed', event, winner, wonAt };
  const hasRivalSlowerLinks = voters.every(
    (voter) =>
      !world.cuts.includes(linkName(rival.node, voter)) &&
      latencyOf(world, rival.node, voter)[0] > latencyOf(world, candidate, voter)[1],
  );
  return { kind: 'contested', event, winner, wonAt, rival, voters, hasRivalSlowerLinks };
}
