/*
 * Records when a run has news, and when it only repeats itself. Each moment extends the record of the moment before it,
 * so no view has to search the run. All times are in ms.
 *
 *     news news      news                                  cause news
 *     |-active-|  |-active-| one heartbeat |---- quiet stretch ----|
 *
 * The wait for an election timeout is neither active nor quiet. `long-waits.ts` finds those that are worth shortening.
 */
import { arrivalTimeOf, isInFlight } from '../simulation/exchange.js';
import type { World } from '../simulation/world.js';
import { PersistentList } from '../util/persistent-list.js';
import { endWaitAt, hasLongWaits, planWait, type LongWait } from './long-waits.js';
import {
  bringsNews,
  NO_REPETITIONS,
  rememberFact,
  keepsFailing,
  startsElection,
  type Repetitions,
} from './news.js';
import type { VoteHistory } from './vote-history.js';

/** A period in which messages that bring news, or result from it, are in flight. */
export interface ActivePeriod {
  readonly from: number;
  readonly to: number;
  /** The numbers of its first and last event with news. */
  readonly firstEvent: number;
  readonly lastEvent: number;
}

/** A part of a run that only repeats itself. */
export interface QuietStretch {
  /** The time of the last news before the stretch. */
  readonly newsAt: number;
  readonly from: number;
  /** The time at which the message was sent, or the timer was set, that caused the next news. */
  readonly causeAt: number;
  /** The time of the next news. Like `causeAt`, it is Infinity if there has been none yet. */
  readonly to: number;
}

export interface Activity {
  readonly periods: PersistentList<ActivePeriod>;
  readonly quietStretches: PersistentList<QuietStretch>;
  readonly longWaits: PersistentList<LongWait>;
  readonly newsAt: number;
  /** The first time since the latest news at which a timer expired, or Infinity. */
  readonly repeatedAt: number;
  readonly repetitions: Repetitions;
}

const NO_ACTIVITY: Activity = {
  periods: PersistentList.empty,
  quietStretches: PersistentList.empty,
  longWaits: PersistentList.empty,
  newsAt: 0,
  repeatedAt: Infinity,
  repetitions: NO_REPETITIONS,
};

/** Returns the record of a run's first world. */
export const initialActivity = (world: World, votes: VoteHistory): Activity =>
  withWaitPlanned(NO_ACTIVITY, world, votes);

/** Returns whether a moment's event is news. */
export const isAtNews = (moment: { readonly activity: Activity; readonly world: World }): boolean =>
  moment.activity.periods.last()?.lastEvent === moment.world.events;

/** Returns the record after a world's event. `isNotable` makes the event news, regardless of its facts. */
export function updateActivity(
  before: Activity,
  world: World,
  votes: VoteHistory,
  isNotable: boolean,
): Activity {
  return withWaitPlanned(withEvent(before, world, votes, isNotable), world, votes);
}

function withWaitPlanned(activity: Activity, world: World, votes: VoteHistory): Activity {
  if (!hasLongWaits(world)) return activity;
  const { newsAt, periods, repetitions } = activity;
  const news = { newsAt, activeUntil: periods.last()?.to ?? 0, repetitions };
  const longWaits = planWait(activity.longWaits, world, news, votes);
  return longWaits === activity.longWaits ? activity : { ...activity, longWaits };
}

function withEvent(
  before: Activity,
  world: World,
  votes: VoteHistory,
  isNotable: boolean,
): Activity {
  const repetitions = world.event.facts.reduce(rememberFact, before.repetitions);
  let activity = repetitions === before.repetitions ? before : { ...before, repetitions };
  if (isNotable || bringsNews(world, votes, before.repetitions, repetitions)) {
    activity = {
      periods: withNews(before.periods, world),
      quietStretches: withStretchEnded(before.quietStretches, world),
      longWaits: endWaitAt(before.longWaits, world.time),
      newsAt: world.time,
      repeatedAt: Infinity,
      repetitions,
    };
  } else if (before.quietStretches.last()?.to === Infinity) return activity;
  else if (world.event.kind === 'timer' && before.repeatedAt === Infinity)
    activity = { ...activity, repeatedAt: world.time };
  return isElectionComing(activity, world, votes) ? activity : withStretchBegun(activity, world);
}

/** True if an election timer has not been reset by the latest heartbeats, and its expiry would be news. */
function isElectionComing(
  { repeatedAt, repetitions }: Activity,
  { servers }: World,
  votes: VoteHistory,
): boolean {
  return servers.some((server) => {
    const timer = server.node.electionTimer;
    if (timer === null || server.status !== 'up') return false;
    return (
      timer.deadline - timer.duration < repeatedAt && !keepsFailing(repetitions, server.node, votes)
    );
  });
}

function withStretchBegun(activity: Activity, { time, settings }: World): Activity {
  const { newsAt, periods, quietStretches } = activity;
  const from = Math.max(time, newsAt + settings.heartbeatInterval, periods.last()?.to ?? 0);
  const stretch = { newsAt, from, causeAt: Infinity, to: Infinity };
  return { ...activity, quietStretches: quietStretches.append(stretch) };
}

function withStretchEnded(
  stretches: Activity['quietStretches'],
  { time, event }: World,
): Activity['quietStretches'] {
  const last = stretches.last();
  if (last?.to !== Infinity) return stretches;
  if (time <= last.from) return stretches.truncate(stretches.length - 1);
  const waited = event.kind === 'timer' ? (event.facts.find(startsElection)?.waited ?? 0) : 0;
  const causeAt = Math.max(last.from, sendingTimeOf(event, time) - waited);
  return stretches.withLast({ ...last, causeAt, to: time });
}

/** Returns when the exchange began whose message arrives in an event. For other events, it returns their own time. */
function sendingTimeOf(event: World['event'], time: number): number {
  return event.kind === 'message' && arrivalTimeOf(event.exchange) === time
    ? event.exchange.sentAt
    : time;
}

/** Adds an event with news to the active periods. A request or an election always starts a new period. */
function withNews(periods: Activity['periods'], world: World): Activity['periods'] {
  const { event, events, time, exchanges } = world;
  const last = periods.last();
  const from = Math.max(sendingTimeOf(event, time), last?.from ?? 0);
  let to = Math.max(time, last?.to ?? 0);
  for (const exchange of exchanges)
    if (exchange.sentInEvent === events && isInFlight(exchange))
      to = Math.max(to, arrivalTimeOf(exchange));
  const isStart = event.facts.some((fact) => startsElection(fact) || fact.kind === 'client-asked');
  return last === undefined || isStart || from > last.to
    ? periods.append({ from, to, firstEvent: events, lastEvent: events })
    : periods.withLast({
        from: last.from,
        to,
        firstEvent: last.firstEvent,
        lastEvent: events,
      });
}
