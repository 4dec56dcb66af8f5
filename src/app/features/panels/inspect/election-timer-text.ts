import type { NodeId } from '../../../../core/raft/node.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import { NO_VALUE, UNKNOWN_VALUE } from '../../../../teaching/explain/variable-table.js';
import { displayedTimerOf, formatTimeLeft } from '../../../diagrams/stage/timer-display.js';

/** Formats the ms left on a server's election timer. A `viewer` knows only its own timer. */
export function electionTimerText(
  world: World,
  id: NodeId,
  time: number,
  viewer: NodeId = id,
): string {
  const server = findServer(world, id);
  if (viewer !== id || server?.status === 'unreachable' || server?.unrecorded) return UNKNOWN_VALUE;
  if (
    server?.status !== 'up' ||
    server.node.leadership !== null ||
    server.node.electionTimer === null
  )
    return NO_VALUE;
  const timer = displayedTimerOf(server.node);
  return timer === null ? UNKNOWN_VALUE : formatTimeLeft(timer, time);
}
