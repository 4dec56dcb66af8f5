import type { NodeId } from '../../../../core/raft/node.js';
import { linkName, type World } from '../../../../core/simulation/world.js';
import type { Raftarium } from '../../../store/store.js';
import type { Action } from './action.js';

export function toggleLinkCut(raftarium: Raftarium, from: NodeId, to: NodeId): void {
  raftarium.dispatch(toggleLinkCutAction(raftarium.playhead().moment.world, from, to).command);
}

/** Cuts a link in both directions, or heals it if either direction is cut. */
export function toggleLinkCutAction({ cuts }: World, from: NodeId, to: NodeId): Action {
  const isCut = cuts.includes(linkName(from, to)) || cuts.includes(linkName(to, from));
  const name = isCut ? 'heal' : 'cut';
  return { name, command: { do: name, from, to, both: true } };
}
