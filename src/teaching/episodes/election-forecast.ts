/*
 * Plays a simulated cluster ahead, to find the elections that it will hold if nobody acts. The headline needs this to
 * avoid promising that a leader stays. No rule about links, clocks or timers could cover every way to lose one.
 */
import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment, TimedFact } from '../../core/history/moment.js';
import { startsElection } from '../../core/history/news.js';
import { lookaheadEndOf } from '../../core/history/quiet-future.js';
import type { RaftNode } from '../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import type { Fact } from '../../core/simulation/facts.js';
import { nextEventAt, type World } from '../../core/simulation/world.js';
import { recentFacts } from '../explain/recent-facts.js';

/** The most wins that a forecast contains. */
export const FORECAST_WINS = 6;
/** The most events that a forecast plays, so that a flood of automatic requests cannot block the page. */
const FORECAST_EVENTS = 2000;

/** A leader that lasts this many ms counts as staying. */
export const forecastMsOf = (world: World): number => lookaheadEndOf(world) - world.time;

const isAboutElection = (fact: Fact): boolean =>
  startsElection(fact) || fact.kind === 'became-leader' || factTrait(fact, 'story') === 'step-down';

/** Delivering a message by hand is the only way to change the future without an action. */
const cache = new WeakMap<TimedFact, readonly [Moment['deliveries'], readonly TimedFact[]]>();

/**
 * Returns the timeouts, wins and step-downs that follow a fact, oldest first, whether or not they have happened yet. No
 * action may have followed that fact. The list ends once a leader stays, or at the next scripted command.
 */
export function electionFactsAfter(moment: Moment, start: TimedFact): readonly TimedFact[] {
  const [deliveries, cached] = cache.get(start) ?? [];
  if (cached !== undefined && deliveries === moment.deliveries) return cached;
  const facts: TimedFact[] = [];
  const periodMs = forecastMsOf(moment.world);
  let [end, wins] = [start.at + periodMs, 0];
  for (const timed of pastAndFutureFacts(moment, start, () => end)) {
    if (timed.at > end || wins === FORECAST_WINS) break;
    if (!isAboutElection(timed.fact)) continue;
    facts.push(timed);
    if (timed.fact.kind === 'became-leader') [end, wins] = [timed.at + periodMs, wins + 1];
  }
  cache.set(start, [moment.deliveries, facts]);
  return facts;
}

function* pastAndFutureFacts(
  moment: Moment,
  start: TimedFact,
  endTime: () => number,
): Generator<TimedFact> {
  yield* [...recentFacts(moment, start.event)].toReversed();
  if (moment.isObserved || moment.world.weather !== null) return;
  for (let { world } = moment; world.events < start.event + FORECAST_EVENTS;) {
    const at = nextEventAt(world);
    if (at > endTime() || at >= (world.agenda[0]?.at ?? Infinity)) return;
    world = advanceWorldOneEvent(world);
    for (const fact of world.event.facts) yield { at, event: world.events, fact };
  }
}

/** True if a leader will step down, or another server will win a later term, soon after a fact. */
export const willBeDeposed = (moment: Moment, start: TimedFact, leader: RaftNode): boolean =>
  electionFactsAfter(moment, start).some(({ fact, event }) =>
    fact.kind === 'became-leader'
      ? fact.term > leader.currentTerm
      : event > moment.world.events && !startsElection(fact) && isAbout(fact, leader),
  );

const isAbout = (fact: Fact, { id }: RaftNode): boolean => 'node' in fact && fact.node === id;
