import type { NodePerspective } from '../../teaching/explain/knowledge/node-perspective.js';
import { findServer } from '../../core/simulation/world.js';
import { useApp, useAppState } from './app-context.js';

/**
 * Returns what one server knows about the cluster, while the page shows that server's point of view. Returns null in
 * the normal view.
 */
export function useNodePerspective(): NodePerspective | null {
  const { raftarium } = useApp();
  const viewpoint = useAppState((state) => state.viewpoint);
  const moment = useAppState((state) => (state.viewpoint === null ? null : state.moment));
  const branch = useAppState((state) => state.branch.id);
  if (viewpoint === null || moment === null) return null;
  if (findServer(moment.world, viewpoint.node) === undefined) return null;
  return viewpoint.computeView(raftarium.runSource(), branch, viewpoint.node, moment);
}
