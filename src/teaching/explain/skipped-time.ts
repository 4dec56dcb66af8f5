import { isForcedTimer } from '../../core/simulation/command.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** Returns the time in ms that a server's own clock skipped in an event, which is 0 unless its timer was forced. */
export function skippedMsOf(before: World, { event, time }: World): number {
  if (event.kind !== 'command' || !isForcedTimer(event.command)) return 0;
  const { do: action, node: id, keepsClock } = event.command;
  const { electionTimer, leadership, candidacy } = findServer(before, id)?.node ?? {};
  const timer =
    action === 'beat' ? (leadership?.heartbeatTimer ?? candidacy?.retryTimer) : electionTimer;
  return keepsClock === true || timer == null ? 0 : Math.max(0, timer.deadline - time);
}
