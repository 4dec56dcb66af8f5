import { type MessageFlight, reachesReceiver } from '../../../teaching/explain/message-flights.js';
import type { Box } from '../stage/geometry.js';
import { pointAlongLine, type LineSegment } from './collision-map.js';
import { partitionCrossingFraction } from './partition-barriers.js';
import { nodeLaneY, type SpaceTimeLayout } from './space-time-layout.js';

/** The fraction of its path at which a lost message stops. */
const LOST_AT_FRACTION = 0.8;
/** By hand, a lost or waiting message stops this far from its receiver, as a fraction of the distance between lanes. */
const SHORT_OF_LANE_FRACTION = 0.35;
/** The control point of a bent line, as fractions of the line's width and height. */
const BEND = { x: 0.1, y: 0.7 } as const;

/** The line between two lanes, in px, or null if an end has no lane. */
export function messageLineOf(
  flight: MessageFlight,
  bands: readonly Box[],
  layout: SpaceTimeLayout,
  x: (position: number) => number,
): { readonly line: LineSegment; readonly endsAtBand: boolean } | null {
  const from = nodeLaneY(layout, flight.from);
  const to = nodeLaneY(layout, flight.to);
  if (from === null || to === null) return null;
  const offset = (layout.thick / 2 + 2) * Math.sign(to - from);
  const fullLine = {
    from: { x: x(flight.sentAt), y: from + offset },
    to: { x: x(flight.arrivesAt), y: to - offset },
  };
  // By hand, the messages of a broadcast arrive one after another. As straight lines, they would lie on top of each other.
  const passesLanes = Math.abs(to - from) > 1.5 * layout.pitch;
  const isBent = flight.byHand !== undefined && flight.exchange.phase === 'request' && passesLanes;
  const shaped = (line: LineSegment): LineSegment => (isBent ? bend(line) : line);
  if (reachesReceiver(flight)) return { line: shaped(fullLine), endsAtBand: false };
  if (flight.byHand !== undefined) {
    // The line ends at its last event, and visibly short of the receiver's lane.
    const y = to - SHORT_OF_LANE_FRACTION * layout.pitch * Math.sign(to - from);
    const line = { from: fullLine.from, to: { x: fullLine.to.x, y } };
    const cutAt = flight.exchange.lost === 'cut' ? partitionCrossingFraction(line, bands) : null;
    if (cutAt === null) return { line: shaped(line), endsAtBand: false };
    return { line: { ...line, to: pointAlongLine(line, cutAt) }, endsAtBand: true };
  }
  const fraction = (flight.endsAt - flight.sentAt) / (flight.arrivesAt - flight.sentAt || 1);
  const atBand = partitionCrossingFraction(fullLine, bands);
  const end = Math.min(fraction, atBand ?? (flight.lost ? LOST_AT_FRACTION : 1));
  return {
    line: { from: fullLine.from, to: pointAlongLine(fullLine, end) },
    endsAtBand: end === atBand,
  };
}

/** Makes a line leave its sender steeply, and flatten towards its receiver. */
function bend({ from, to }: LineSegment): LineSegment {
  const control = { x: from.x + BEND.x * (to.x - from.x), y: from.y + BEND.y * (to.y - from.y) };
  return { from, to, control };
}
