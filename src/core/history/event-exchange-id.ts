import type { Exchange } from '../simulation/exchange.js';
import type { World, WorldEvent } from '../simulation/world.js';

/**
 * Returns the ID of the exchange whose message was due in an event, or was delivered by hand. Returns null for other
 * events. Prefer this to a test of `event.kind`, for which a delivery by hand is a command.
 */
export function exchangeIdOfEvent(event: WorldEvent): number | null {
  if (event.kind === 'message') return event.exchange.id;
  return event.facts.find((fact) => fact.kind === 'message-delivered')?.exchange ?? null;
}

/** Returns that exchange as it was before the event, or undefined if there is none. */
export function exchangeBeforeEvent(before: World, event: WorldEvent): Exchange | undefined {
  if (event.kind === 'message') return event.exchange;
  const id = exchangeIdOfEvent(event);
  return before.exchanges.find((one) => one.id === id);
}
