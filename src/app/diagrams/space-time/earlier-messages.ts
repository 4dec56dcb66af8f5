/* A long picture gives all details only near the playhead. Times are in ms. */
import type { Exchange } from '../../../core/simulation/exchange.js';
import { currentFlightOf, messageKeyOf } from '../../../teaching/explain/message-flights.js';
import type { SpaceTimeData } from '../../../teaching/explain/space-time-data.js';
import type { TimeWindow } from '../../store/state/app-state.js';
import { hasTooManyMessages, type StepMessageHighlights } from './element-placement.js';

/** About one heartbeat interval. */
const NEAR_MS = 100;

const isNear = (exchange: Exchange, time: number): boolean =>
  exchange.sentAt - NEAR_MS < time && time < currentFlightOf(exchange).arrivesAt + NEAR_MS;

/**
 * Leaves out the messages without news, unless they are near `time`. Those that were sent in one of the `unfolded`
 * ranges stay too, if there is room.
 */
export function withoutEarlierRoutine(
  traffic: SpaceTimeData,
  time: number,
  unfolded: readonly TimeWindow[],
): SpaceTimeData {
  const flights = traffic.flights.filter(
    ({ exchange, byHand }) =>
      byHand !== undefined ||
      traffic.important.has(messageKeyOf(exchange)) ||
      isNear(exchange, time) ||
      unfolded.some(([from, to]) => from <= exchange.sentAt && exchange.sentAt <= to),
  );
  const kept = { ...traffic, flights };
  return unfolded.length > 0 && hasTooManyMessages(kept)
    ? withoutEarlierRoutine(kept, time, [])
    : kept;
}

/** Treats the messages that are far from `time` as unrelated, so that they get no labels. */
export function withEarlierMessagesUnrelated(
  step: StepMessageHighlights,
  time: number,
): StepMessageHighlights {
  return {
    ...step,
    isLong: true,
    partOf: (one) => step.partOf(one) ?? (isNear(one, time) ? null : 'unrelated'),
  };
}
