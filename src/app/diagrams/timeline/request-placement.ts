/*
 * Places the timeline's marks for requests. Answered requests that are close together merge into a band, and any other
 * request interrupts it, so that an outage is a gap however long the run is. The cost depends on the timeline's width, not
 * on the number of requests.
 */
import { bisector, extent } from 'd3';
import type { EventTime } from '../../../core/history/event-age.js';
import type { RequestStatus } from '../../../core/history/record/client-calls.js';
import type { RunAxis } from '../../../core/history/run-axis.js';
import type { RequestsByStatus } from './request-index.js';
import type { HorizontalBounds, TimeScale } from './timeline-layout.js';

export type SignStatus = Exclude<RequestStatus, 'answered'>;

/** Positions are in px, from left to right. */
export interface PlacedRequests {
  /** From the first to the last answered request of each band. A lone request is a band without a width. */
  readonly bands: readonly HorizontalBounds[];
  readonly signs: Readonly<Record<SignStatus, readonly number[]>>;
}

/** Answered requests merge if they are at most this far apart, in px. */
const MERGE_PX = 4;

/** `signWidth` is the room for one sign, in px. Where signs compete for it, the rarer status comes first. */
export function placeRequests(
  requests: RequestsByStatus,
  scale: TimeScale,
  axis: RunAxis,
  signWidth: number,
): PlacedRequests {
  const spaced = (status: RequestStatus, gap: number): readonly number[] =>
    listSpacedPositions(requests[status], scale, axis, gap);
  const taken: number[] = [];
  const isClear = (x: number, room: number): boolean =>
    Math.abs((taken[byValue.center(taken, x)] ?? Infinity) - x) >= room;
  function placeSigns(status: SignStatus): readonly number[] {
    const positions = spaced(status, signWidth).filter((x) => isClear(x, signWidth));
    taken.push(...positions);
    taken.sort((a, b) => a - b);
    return positions;
  }
  const signs = {
    unanswered: placeSigns('unanswered'),
    refused: placeSigns('refused'),
    open: placeSigns('open'),
  };
  const bands: [number, number][] = [];
  for (const x of spaced('answered', MERGE_PX / 2)) {
    if (!isClear(x, 0.7 * signWidth)) continue;
    const last = bands.at(-1);
    if (last !== undefined && x - last[1] <= MERGE_PX) last[1] = x;
    else bands.push([x, x]);
  }
  return { bands, signs };
}

const byValue = bisector((x: number) => x);

/** Lists the positions of the visible requests, and skips each that is less than `gap` px after the one before. */
function listSpacedPositions(
  requests: readonly EventTime[],
  scale: TimeScale,
  axis: RunAxis,
  gap: number,
): readonly number[] {
  const positionOf = ({ at, event }: EventTime): number => axis.positionOf(at, event);
  const byPosition = bisector(positionOf);
  const [from = 0, to = 0] = extent(scale.domain);
  const end = byPosition.right(requests, to);
  const positions: number[] = [];
  for (let i = byPosition.left(requests, from); i < end;) {
    const x = scale(positionOf(requests[i]!));
    positions.push(x);
    i = byPosition.left(requests, scale.invert(x + gap), i + 1, end);
  }
  return positions;
}
