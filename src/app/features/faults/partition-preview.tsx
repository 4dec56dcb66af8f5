import type { NodeId } from '../../../core/raft/node.js';
import type { StageGeometry, NodePlacement } from '../../diagrams/stage/geometry.js';
import { unitVector } from '../../diagrams/stage/message-lanes.js';
import { usePartitionWalls } from './use-partition-walls.js';
import { wallsToSvgPath } from './partition-wall-lines.js';

interface Props {
  /** The groups of the partition that the user is choosing. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly geometry: StageGeometry;
}

/** Drawn under the nodes. */
export function PartitionPreviewWalls({ groups, geometry }: Props) {
  return (
    <path
      className="wall-to-be"
      d={wallsToSvgPath(usePartitionWalls(groups, geometry))}
      aria-hidden="true"
    />
  );
}

const BADGE_RADIUS_EM = 0.8;

/** The number of each node's group, drawn over nodes and countdowns. */
export function PartitionGroupNumbers({ groups, geometry: { centre, ring, em, spots } }: Props) {
  const badgeTransform = (spot: NodePlacement) => {
    const inwards = unitVector(spot, centre);
    return `translate(${spot.x + ring * inwards.x},${spot.y + ring * inwards.y})`;
  };
  return spots.map((spot) => (
    <g key={spot.id} className="group-number" transform={badgeTransform(spot)} aria-hidden="true">
      <circle r={BADGE_RADIUS_EM * em} />
      <text dy="0.36em">{groups.findIndex((group) => group.includes(spot.id)) + 1}</text>
    </g>
  ));
}
