import type { NodeId } from '../../../core/raft/node.js';
import type { Geometry, Spot } from '../../diagrams/stage/geometry.js';
import { direction } from '../../diagrams/stage/lanes.js';
import { useWalls } from './use-walls.js';
import { pathOf } from './wall-line.js';

interface Props {
  /** The groups of the partition that the user is choosing. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly geometry: Geometry;
}

/** Drawn under the nodes. */
export function WallsToBe({ groups, geometry }: Props) {
  return <path className="wall-to-be" d={pathOf(useWalls(groups, geometry))} aria-hidden="true" />;
}

const BADGE = 0.8;

/** The number of each node's group, drawn over nodes and countdowns. */
export function GroupNumbers({ groups, geometry: { centre, ring, em, spots } }: Props) {
  const onRing = (spot: Spot) => {
    const inwards = direction(spot, centre);
    return `translate(${spot.x + ring * inwards.x},${spot.y + ring * inwards.y})`;
  };
  return spots.map((spot) => (
    <g key={spot.id} className="group-number" transform={onRing(spot)} aria-hidden="true">
      <circle r={BADGE * em} />
      <text dy="0.36em">{groups.findIndex((group) => group.includes(spot.id)) + 1}</text>
    </g>
  ));
}
