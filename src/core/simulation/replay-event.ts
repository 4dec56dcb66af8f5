import { NO_EDITS } from '../edits/with-edits.js';
import { advanceWorldOneEvent } from './advance-world.js';
import { applyCommand, applyUserCommand } from './apply-command.js';
import type { TimedCommand } from './command.js';
import type { World } from './world.js';

/** The same world without edited lines and known bugs. */
export const withoutEdits = (world: World): World => ({
  ...world,
  edits: NO_EDITS,
  oddities: { ...world.oddities, mistakes: {} },
});

/** Replays the event that produced `after`, starting from `before`, which may have different rules. */
export function replayEvent(before: World, after: World): World {
  const { event, time, agenda, stream, weather } = after;
  if (event.kind !== 'command') return advanceWorldOneEvent(before);
  const timed: TimedCommand = {
    at: time,
    command: event.command,
    ...(!after.ignoresSendOrder && { usesSendOrder: true }),
  };
  if (event.by === 'you') return applyUserCommand(before, timed);
  return { ...applyCommand(before, timed, event.by), agenda, stream, weather };
}
