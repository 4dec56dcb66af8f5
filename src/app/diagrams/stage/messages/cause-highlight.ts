import { range, select } from 'd3';
import { laneLength, lanePolylinePoints, pointOnTrail } from './message-lanes.js';
import type { PlacedStageMessage } from './message-placement.js';
import { centerToBorderDistance } from './message-shape-geometry.js';

/* All of these are in em. */
const ARROW_PATH = 'M0.45,0L-0.4,-0.42L-0.2,0L-0.4,0.42Z';
const ARROW_SPACING = 3.2;
const SPOT_MARGIN = 0.3;
const ORIGIN_RADIUS = 0.26;

/**
 * Highlights the message that caused a step, or its answer, in the group of its trail. The trail gets a dot at the
 * sender, and arrows towards the receiver. Returns a function that removes all of it.
 */
export function drawCauseHighlight(
  trailGroup: SVGGElement,
  { message: { lane, size }, along, angle, shift, position }: PlacedStageMessage,
  em: number,
): () => void {
  const group = select(trailGroup).insert('g', '.trail').attr('class', 'cause-highlight');
  group.append('polyline').attr('points', lanePolylinePoints(lane, along, shift));
  const margin = SPOT_MARGIN * em;
  group
    .append('rect')
    .attr('x', position.x - size.halfWidth - margin)
    .attr('y', position.y - size.halfHeight - margin)
    .attr('width', 2 * (size.halfWidth + margin))
    .attr('height', 2 * (size.halfHeight + margin))
    .attr('rx', size.cornerRadius + margin);
  group
    .append('circle')
    .attr('cx', lane.from.x)
    .attr('cy', lane.from.y)
    .attr('r', ORIGIN_RADIUS * em);
  const length = along * laneLength(lane);
  const uncovered = length - centerToBorderDistance(size, angle);
  const count = Math.round(uncovered / (ARROW_SPACING * em));
  for (const i of range(count)) {
    const at = pointOnTrail(lane, along, shift, (((i + 0.5) / count) * uncovered) / length);
    group
      .append('path')
      .attr('d', ARROW_PATH)
      .attr('transform', `translate(${at.x},${at.y}) rotate(${at.angle}) scale(${em})`);
  }
  return () => group.remove();
}
