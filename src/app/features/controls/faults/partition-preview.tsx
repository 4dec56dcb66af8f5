import type { NodeId } from '../../../../core/raft/node.js';
import type { StageGeometry } from '../../../diagrams/stage/geometry.js';
import { GroupBadge } from '../../../diagrams/stage/server-bands.js';

interface Props {
  /** The groups of the partition that the user is choosing. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly geometry: StageGeometry;
}

/** The number of each node's group. */
export function PartitionGroupNumbers({ groups, geometry }: Props) {
  return geometry.spots.map((spot) => (
    <GroupBadge
      key={spot.id}
      name={groups.findIndex((group) => group.includes(spot.id)) + 1}
      {...{ spot, geometry }}
    />
  ));
}
