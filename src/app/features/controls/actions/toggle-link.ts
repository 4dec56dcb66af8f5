import type { NodeId } from '../../../../core/raft/node.js';
import type { Raftarium } from '../../../store/store.js';
import { toggleLinkCutAction } from './selection-actions.js';

export function toggleLinkCut(raftarium: Raftarium, from: NodeId, to: NodeId): void {
  raftarium.dispatch(toggleLinkCutAction(raftarium.playhead().moment.world, from, to).command);
}
