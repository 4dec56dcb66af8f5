import { arrivalOf, arrivingAt, type Exchange } from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';

/**
 * The exchange that an event was about, as it was at that time: its message arrived, was lost or was held, or its
 * caller gave up. Null if the event was about no message.
 */
export function broughtTo(before: World, { event, time }: World): Exchange | null {
  // Messages held for a paused process arrive before their usual turn.
  if (event.kind === 'message') {
    const { exchange } = event;
    return arrivalOf(exchange) < time ? arrivingAt(exchange, time) : exchange;
  }
  if (event.kind !== 'command' || event.command.do !== 'deliver') return null;
  const { exchange: id } = event.command;
  const exchange = before.exchanges.find((one) => one.id === id);
  return exchange === undefined ? null : arrivingAt({ ...exchange, lost: null }, time);
}

/** The exchange whose message was received in an event, or null if there was none. */
export function takenIn(before: World, world: World): Exchange | null {
  const exchange = broughtTo(before, world);
  if (exchange === null || exchange.lost !== null || arrivalOf(exchange) > world.time) return null;
  const kept = world.event.facts.some(
    ({ kind }) => kind === 'message-held' || kind === 'command-refused',
  );
  return kept ? null : exchange;
}
