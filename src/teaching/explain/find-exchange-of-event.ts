import { exchangeBeforeEvent } from '../../core/history/event-exchange-id.js';
import { arrivalTimeOf, withArrivalTime, type Exchange } from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';

/**
 * Returns the exchange whose message arrived, was lost, was held or timed out in an event. Returns null if the event
 * involved no message.
 *
 * Use this instead of testing `event.kind`, because a delivery by hand is a command.
 */
export function findExchangeOfEvent(before: World, { event, time }: World): Exchange | null {
  const exchange = exchangeBeforeEvent(before, event);
  if (exchange === undefined) return null;
  if (event.kind !== 'message') return withArrivalTime({ ...exchange, lost: null }, time);
  // A message held for a paused process is delivered late, so replace its scheduled arrival time with the event's time.
  return arrivalTimeOf(exchange) < time ? withArrivalTime(exchange, time) : exchange;
}

/** The exchange whose message was received in an event, or null if there was none. */
export function findReceivedExchange(before: World, world: World): Exchange | null {
  const exchange = findExchangeOfEvent(before, world);
  if (exchange === null || exchange.lost !== null || arrivalTimeOf(exchange) > world.time)
    return null;
  const isUndelivered = world.event.facts.some(({ kind }) => kind === 'message-held');
  return isUndelivered ? null : exchange;
}

/** The exchanges whose request or reply was sent in an event. */
export function findSentExchanges(before: World, after: World): readonly Exchange[] {
  const phasesBefore = new Map(before.exchanges.map(({ id, phase }) => [id, phase]));
  return after.exchanges.filter(
    ({ id, phase }) => (phase === 'request' || phase === 'reply') && phasesBefore.get(id) !== phase,
  );
}
