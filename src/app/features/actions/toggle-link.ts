import type { NodeId } from '../../../core/raft/node.js';
import type { Raftarium } from '../../store/store.js';
import { linkAction } from './selection-actions.js';

export function toggleLinkCut(raftarium: Raftarium, from: NodeId, to: NodeId): void {
  raftarium.dispatch(linkAction(raftarium.playhead().moment.world, from, to).command);
}
