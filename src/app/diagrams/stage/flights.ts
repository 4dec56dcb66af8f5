import { isFlying, type Exchange } from '../../../core/simulation/exchange.js';
import { spotOf, type Geometry, type Spot } from './geometry.js';
import { laneBetween, type Lane } from './lanes.js';

export interface Flight {
  readonly key: string;
  readonly exchange: Exchange;
  readonly lane: Lane;
  readonly from: Spot;
  readonly to: Spot;
  readonly sentAt: number;
  readonly arrivesAt: number;
}

/** Messages between nodes. If several wait at a frozen node, there is one for each sender. */
export function flightsOn(geometry: Geometry, exchanges: readonly Exchange[]): readonly Flight[] {
  const doors = new Set<string>();
  return exchanges.flatMap((exchange) => {
    const flight = flightOf(exchange, geometry);
    if (flight === null) return [];
    if (isFlying(exchange)) return flight;
    const door = `${flight.from.id}>${flight.to.id}`;
    if (!exchange.held || doors.has(door)) return [];
    doors.add(door);
    return flight;
  });
}

function flightOf(exchange: Exchange, geometry: Geometry): Flight | null {
  const { id, phase, reply } = exchange;
  const back = phase === 'reply';
  const ends = [exchange.from, exchange.to].map((end) => spotOf(geometry, end));
  const [from, to] = back ? ends.toReversed() : ends;
  if (from === undefined || to === undefined) return null;
  return {
    key: `${id}${phase}${exchange.lost ? '!' : ''}`,
    exchange,
    lane: laneBetween(geometry, from, to),
    from,
    to,
    sentAt: back ? (reply?.sentAt ?? 0) : exchange.sentAt,
    arrivesAt: back ? (reply?.arrivesAt ?? 0) : exchange.arrivesAt,
  };
}
