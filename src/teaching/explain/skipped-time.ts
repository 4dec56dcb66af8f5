import { isForcedTimer } from '../../core/simulation/command.js';
import { msSkippedBy } from '../../core/simulation/timer-commands.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** Returns the time in ms that a server's own clock skipped in an event, which is 0 unless its timer was forced. */
export function skippedMsOf(before: World, { event, time }: World): number {
  if (event.kind !== 'command' || !isForcedTimer(event.command)) return 0;
  const node = findServer(before, event.command.node)?.node;
  return node === undefined ? 0 : msSkippedBy(event.command, node, time);
}
