import type { NodeId } from '../../../core/raft/node.js';
import { linkName } from '../../../core/simulation/world.js';
import type { Raftarium } from '../../store/store.js';

/** Cuts a link in both directions, or heals it if either direction is cut. */
export function toggleLinkCut(raftarium: Raftarium, from: NodeId, to: NodeId): void {
  const { cuts } = raftarium.playhead().moment.world;
  const isCut = cuts.includes(linkName(from, to)) || cuts.includes(linkName(to, from));
  raftarium.dispatch({ do: isCut ? 'heal' : 'cut', from, to, both: true });
}
