import { createNodePerspectiveCache } from '../../../../teaching/explain/knowledge/node-perspective.js';
import type { NodeId } from '../../../../core/raft/node.js';
import type { Raftarium } from '../../../store/store.js';

const computeView = createNodePerspectiveCache();

/** Shows the cluster as one node knows it, or ends that view. */
export function toggleNodeView(raftarium: Raftarium, node: NodeId): void {
  const isOn = raftarium.store.getState().viewpoint?.node === node;
  raftarium.setViewpoint(isOn ? null : { node, computeView });
  // Collapse the panel, because on a phone it would cover the cluster.
  raftarium.setPanelExpanded(false);
}
