import { range, sum } from 'd3';
import type { NodeId } from '../../../core/raft/node.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import {
  formatSvgPoints,
  laneLength,
  pointOnCircle,
  pointOnLane,
  type MessageLane,
} from './messages/message-lanes.js';

export type LinkFault = 'slow' | 'lossy' | 'slow lossy';

/** How one direction of a link is worse than the network, on average. Null if it is no worse. */
export function linkFaultOf(
  { oddities, settings }: World,
  from: NodeId,
  to: NodeId,
): LinkFault | null {
  const override = oddities.links[linkName(from, to)];
  if (override === undefined) return null;
  const isSlow = sum(override.latency ?? settings.latency) > sum(settings.latency);
  const isLossy = (override.loss ?? settings.loss) > settings.loss;
  if (isSlow) return isLossy ? 'slow lossy' : 'slow';
  return isLossy ? 'lossy' : null;
}

const WAVE_EM = { length: 0.9, amplitude: 0.18 } as const;
const POINTS_PER_WAVE = 8;

/** SVG path data for whole waves along a lane. */
export function wavePathData(lane: MessageLane, em: number): string {
  const steps = POINTS_PER_WAVE * Math.ceil(laneLength(lane) / (WAVE_EM.length * em) || 1);
  const points = range(steps + 1).map((i) => {
    const { x, y, angle } = pointOnLane(lane, i / steps);
    const height = WAVE_EM.amplitude * em * Math.sin((2 * Math.PI * i) / POINTS_PER_WAVE);
    const aside = pointOnCircle(height, angle);
    return { x: x + aside.x, y: y + aside.y };
  });
  return `M${formatSvgPoints(points)}`;
}
