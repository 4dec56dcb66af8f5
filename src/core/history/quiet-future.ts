/* `activity.ts` knows only the past. These functions play on from a moment, to tell whether the cluster stays quiet. */
import { arrivalTimeOf, EXCHANGE_TIMEOUT_MS, isInFlight } from '../simulation/exchange.js';
import type { World } from '../simulation/world.js';
import { isAtNews } from './activity.js';
import { nextMoment, type Moment } from './moment.js';
import { keepsFailing, startsElection } from './news.js';

/** The time by which every call and every election timeout of ordinary length has ended, with a margin. */
export const lookaheadEndOf = ({ time, settings }: World): number =>
  time + 2 * EXCHANGE_TIMEOUT_MS + settings.electionTimeout[1];

/** Plays on to `lookaheadEndOf`, and returns the moment there. Returns null if news or an election comes first. */
export function playWhileQuiet(from: Moment, peek: (moment: Moment) => Moment): Moment | null {
  const end = lookaheadEndOf(from.world);
  for (let moment = from; ;) {
    const next = peek(moment);
    if (next === moment || next.world.time > end) return moment;
    if (isAtNews(next) || next.world.event.facts.some(startsElection)) return null;
    moment = next;
  }
}

/** Returns true only if a simulated cluster is certain never to change until the user acts. */
export function isAtRest(moment: Moment): boolean {
  const later = isPredictable(moment.world) ? playWhileQuiet(moment, nextMoment) : null;
  if (later === null) return false;
  const { quietStretches, repetitions } = later.activity;
  return (
    quietStretches.last()?.to === Infinity &&
    later.world.servers.every(
      ({ status, node }) =>
        status !== 'up' ||
        !(keepsFailing(repetitions, node, later.votes) || node.leadership?.beyond?.catchUp),
    )
  );
}

/** True if nothing is scheduled, all servers follow Raft, and chance cannot make a heartbeat or its reply late. */
function isPredictable(world: World): boolean {
  const { agenda, stream, weather, edits, oddities, exchanges } = world;
  const { loss, heartbeatInterval, latency, electionTimeout } = world.settings;
  const exceptions = [agenda, edits, oddities.links, oddities.clocks, oddities.mistakes];
  return (
    stream === null &&
    weather === null &&
    loss === 0 &&
    heartbeatInterval + 2 * latency[1] <= electionTimeout[0] &&
    exceptions.every((record) => Object.keys(record).length === 0) &&
    exchanges.filter(isInFlight).every((one) => arrivalTimeOf(one) <= world.time + latency[1])
  );
}
