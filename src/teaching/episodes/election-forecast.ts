/*
 * Decides whether the headline asks "Who will lead?" after an action that leaves the leader running. It plays the cluster
 * ahead twice, with and without the action. For example, cutting one of the leader's links gets the question, because only
 * the run with the cut loses its leader. Crashing a follower on a lossy network does not, even if an election follows.
 */
import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import type { TimedFact } from '../../core/history/timed-fact.js';
import { lookaheadEndOf } from '../../core/history/quiet-future.js';
import type { RaftNode } from '../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findLeader, type World, nextEventAt } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';

/** The most events that a forecast plays, so that a flood of automatic requests cannot block the page. */
const FORECAST_EVENTS = 2000;

/** The ms after an action within which an election counts as its result. */
export const forecastMsOf = (world: World): number => lookaheadEndOf(world) - world.time;

/** Delivering a message by hand is the only way to change the future without an action. */
const cache = new WeakMap<TimedFact, readonly [Moment['deliveries'], boolean]>();

/** Returns true if the latest action costs the leader its place. Returns false if the page cannot know. */
export function endangersLeader(moment: Moment, action: TimedFact): boolean {
  const [deliveries, cached] = cache.get(action) ?? [];
  if (cached !== undefined && deliveries === moment.deliveries) return cached;
  const result = makesDifference(moment, action);
  cache.set(action, [moment.deliveries, result]);
  return result;
}

function makesDifference(moment: Moment, action: TimedFact): boolean {
  const { world, beforeAction, isObserved } = moment;
  const leader = beforeAction && findLeader(beforeAction)?.node;
  // A crash by a bug or a refused command also counts as an action, but there is no run without it.
  const isCommand = 'by' in action.fact && factTrait(action.fact, 'episode') === 'action';
  if (!leader || !isCommand || isObserved || world.weather !== null) return false;
  const end = action.at + forecastMsOf(world);
  const past = [...recentFacts(moment, action.event - 1)].findLast(({ fact }) =>
    deposes(fact, leader),
  );
  const at = past?.at ?? findDeposalTime(world, leader, end);
  if (typeof at !== 'number' || at > end) return false;
  const [, longestTimeout] = world.settings.electionTimeout;
  return findDeposalTime({ ...beforeAction, agenda: [] }, leader, at + longestTimeout) === 'stays';
}

const deposes = (fact: Fact, leader: RaftNode): boolean =>
  fact.kind === 'became-leader'
    ? fact.term > leader.currentTerm
    : factTrait(fact, 'story') === 'step-down' && 'node' in fact && fact.node === leader.id;

/** Plays ahead until the time `end`, and returns the time at which a leader steps down or is succeeded. */
function findDeposalTime(
  start: World,
  leader: RaftNode,
  end: number,
): number | 'stays' | 'unknown' {
  for (let world = start; world.events < start.events + FORECAST_EVENTS;) {
    const at = nextEventAt(world);
    if (at > end) return 'stays';
    if (at >= (world.agenda[0]?.at ?? Infinity)) break;
    world = advanceWorldOneEvent(world);
    if (world.event.facts.some((fact) => deposes(fact, leader))) return at;
  }
  return 'unknown';
}
