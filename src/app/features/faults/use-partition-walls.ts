import { useMemo } from 'react';
import type { NodeId } from '../../../core/raft/node.js';
import type { StageGeometry } from '../../diagrams/stage/geometry.js';
import { layOutPartitionWalls, type PartitionWall } from './partition-wall-layout.js';

/** Walls between groups, recomputed only if the groups or the geometry change. */
export function usePartitionWalls(
  groups: readonly (readonly NodeId[])[],
  geometry: StageGeometry,
): readonly PartitionWall[] {
  const groupsJson = JSON.stringify(groups);
  return useMemo(
    () => layOutPartitionWalls(JSON.parse(groupsJson), geometry),
    [groupsJson, geometry],
  );
}
