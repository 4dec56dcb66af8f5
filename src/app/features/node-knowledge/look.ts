import { rememberedSight } from '../../../teaching/explain/node-view.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Raftarium } from '../../store/store.js';

const see = rememberedSight();

/** Shows the cluster as one node knows it, or ends that view. */
export function lookThrough(raftarium: Raftarium, node: NodeId): void {
  const isOn = raftarium.store.getState().lens?.node === node;
  raftarium.lookThrough(isOn ? null : { node, see });
}
