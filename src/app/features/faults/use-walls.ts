import { useMemo } from 'react';
import type { NodeId } from '../../../core/raft/node.js';
import type { Geometry } from '../../diagrams/stage/geometry.js';
import { wallsOf, type Wall } from './walls.js';

/** Walls between groups, recomputed only if the groups or the geometry change. */
export function useWalls(
  groups: readonly (readonly NodeId[])[],
  geometry: Geometry,
): readonly Wall[] {
  const named = JSON.stringify(groups);
  return useMemo(() => wallsOf(JSON.parse(named), geometry), [named, geometry]);
}
